// Tells the reader of a live page that it is out of date, or that a form got no answer.
import type { Said } from '../base/i18n.ts';

const words = {
  lost: {
    fr: 'Connexion perdue. Cette page n’est plus à jour. Reconnexion en cours…',
    en: 'Connection lost. This page is out of date. Reconnecting…',
  },
  restored: {
    fr: 'Connexion rétablie. La page est à jour.',
    en: 'Connection restored. The page is up to date.',
  },
  unconfirmed: {
    fr: 'Votre envoi n’a pas été confirmé. Vérifiez la page et recommencez si besoin.',
    en: 'Your submission was not confirmed. Check the page and submit it again if needed.',
  },
} satisfies Record<string, Said>;

const restoredMs = 5_000;
const shown = new Set<keyof typeof words>();
const alarms = new Set<ReturnType<typeof setTimeout>>();
const notice = document.createElement('div');
notice.id = 'connection-notice';
notice.setAttribute('role', 'alert');

export function isShownAsLost(): boolean {
  return shown.has('lost');
}

/** Shows the page as out of date in `ms`, unless `showUpToDate` comes first. */
export function showLostIn(ms: number): void {
  if (isShownAsLost()) return;
  const alarm = setTimeout(() => {
    cancelAlarms();
    shown.delete('restored');
    shown.add('lost');
    drawNotice();
  }, ms);
  alarms.add(alarm);
}

export function showUpToDate(): void {
  cancelAlarms();
  if (!shown.delete('lost')) return;
  shown.add('restored');
  drawNotice();
  setTimeout(() => shown.delete('restored') && drawNotice(), restoredMs);
}

export function showUnconfirmed(unconfirmed: boolean): void {
  if (unconfirmed) shown.add('unconfirmed');
  else shown.delete('unconfirmed');
  drawNotice();
}

export function clearNotice(): void {
  cancelAlarms();
  shown.clear();
  drawNotice();
}

/** Keeps the notice through Turbo's renderings, and in one piece, so that a screen reader announces it once. */
export function keepNotice(): void {
  notice.addEventListener('turbo:before-morph-element', (event) => event.preventDefault());
  document.addEventListener('turbo:render', drawNotice);
}

function cancelAlarms(): void {
  for (const alarm of alarms) clearTimeout(alarm);
  alarms.clear();
}

function drawNotice(): void {
  const onPage = document.getElementById(notice.id);
  // A page from Turbo's cache may hold a copy.
  if (onPage !== notice || shown.size === 0) onPage?.remove();
  if (isShownAsLost()) document.documentElement.dataset['connection'] = 'lost';
  else delete document.documentElement.dataset['connection'];
  if (shown.size === 0) return;
  const lang = document.documentElement.lang === 'en' ? 'en' : 'fr';
  const text = [...shown].map((name) => words[name][lang]).join(' ');
  if (notice.textContent !== text) notice.textContent = text;
  notice.dataset['state'] = isShownAsLost() ? 'lost' : shown.has('unconfirmed') ? 'unconfirmed' : 'restored';
  if (!notice.isConnected) document.body.append(notice);
}
