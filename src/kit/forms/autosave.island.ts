// A form with `data-autosave` is stored while it is typed. See "Drafts" in docs/reference/forms.md.
import { cache } from '@hotwired/turbo';
import { inLang } from '../base/i18n.ts';
import { autosaveWords } from './autosave.messages.ts';
import { explanation, type Failure, holdButtons, pageLang, postInBackground } from './background.island.ts';
import { type AutosaveAnswer, autosaveField } from './background.ts';
import {
  formOf,
  hasChangedSince,
  isReleased,
  isUnsaved,
  markSaved,
  type Snapshot,
  snapshotOf,
} from './unsaved.island.ts';

const pauseMs = 2_000;
/** Each save is an entry of the journal, so the time between two of them doubles up to this. No change waits longer. */
const longestGapMs = 30_000;
const retryMs = 10_000;
const timeoutMs = 20_000;
/** Browsers refuse a larger request that must outlive its page. */
const keepaliveBytesMax = 60_000;

interface Attempt {
  readonly body: URLSearchParams;
  readonly snapshot: Snapshot;
}

interface Saving {
  timer?: number;
  running?: Promise<void> | undefined;
  gapMs: number;
  lastSaveAt: number;
  /** When the oldest change that waits was made. */
  waitingSince?: number | undefined;
  /** It may have been stored. It is sent again first, or the next text would conflict with it. */
  unanswered?: Attempt | undefined;
}

const savings = new WeakMap<HTMLFormElement, Saving>();

export function startAutosave(): void {
  document.addEventListener('input', (event) => {
    const form = formOf(event);
    if (!form || !isDraft(form) || (event.target as Element).matches('[type=file]')) return;
    // A kept or prefetched page would show the text, and hold the version, from before the save.
    cache.exemptPageFromCache();
    document.body.dataset['turboPrefetch'] = 'false';
    if (statusOf(form)?.dataset['state'] !== 'failed')
      showStatus(form, 'unsaved', [autosaveWords.pending[pageLang()]]);
    schedule(form);
  });
  document.addEventListener('turbo:submit-start', ({ target }) => {
    clearTimeout(savings.get(target as HTMLFormElement)?.timer);
    savings.delete(target as HTMLFormElement);
  });
  document.addEventListener('turbo:fetch-request-error', ({ target }) => {
    if (target instanceof HTMLFormElement && isDraft(target)) schedule(target);
  });
  document.addEventListener('visibilitychange', saveDrafts);
  for (const name of ['pagehide', 'online']) addEventListener(name, saveDrafts);
}

export function isDraft(form: HTMLFormElement): boolean {
  return 'autosave' in form.dataset;
}

/** Saves at once the drafts of the page that hold a change. */
export async function saveDrafts(): Promise<void> {
  await Promise.all([...document.forms].filter(isUnsaved).map((form) => saveNow(form)));
}

function savingOf(form: HTMLFormElement): Saving {
  const saving = savings.get(form) ?? { gapMs: pauseMs, lastSaveAt: -Infinity };
  savings.set(form, saving);
  return saving;
}

function schedule(form: HTMLFormElement): void {
  const [saving, now] = [savingOf(form), performance.now()];
  saving.waitingSince ??= now;
  const due = Math.max(now + pauseMs, saving.lastSaveAt + saving.gapMs);
  saveIn(form, Math.min(due, saving.waitingSince + longestGapMs) - now);
}

function saveIn(form: HTMLFormElement, delayMs: number): void {
  const saving = savingOf(form);
  clearTimeout(saving.timer);
  saving.timer = window.setTimeout(() => void saveAfterPause(form), delayMs);
}

/** A pause that ends during a save starts again after it, or a slow server would get one save after the other. */
async function saveAfterPause(form: HTMLFormElement): Promise<void> {
  const { running } = savingOf(form);
  if (!running) return saveNow(form);
  await running;
  schedule(form);
}

/** With `evenUnchanged`, a draft that does not exist yet is created. */
export async function saveNow(form: HTMLFormElement, evenUnchanged = false): Promise<void> {
  if (!isDraft(form)) return;
  const saving = savingOf(form);
  while (saving.running) await saving.running;
  clearTimeout(saving.timer);
  if (!form.isConnected || !isDraft(form) || (isReleased(form) && !evenUnchanged)) return;
  if (form.ariaBusy) return saveIn(form, pauseMs);
  saving.waitingSince = undefined;
  if (!evenUnchanged && !saving.unanswered && !isUnsaved(form)) return showUndone(form);
  saving.running = save(form, saving).finally(() => {
    saving.running = undefined;
  });
  holdButtons(
    form,
    saving.running.then(() => true),
  );
  await saving.running;
}

async function save(form: HTMLFormElement, saving: Saving): Promise<void> {
  const { unanswered } = saving;
  if (unanswered && !((await send(form, saving, unanswered)) && isUnsaved(form))) return;
  const body = new URLSearchParams({ [autosaveField]: 'yes' });
  for (const [name, value] of new FormData(form)) if (typeof value === 'string') body.append(name, value);
  await send(form, saving, { body, snapshot: snapshotOf(form) });
}

async function send(form: HTMLFormElement, saving: Saving, attempt: Attempt): Promise<boolean> {
  const outcome = await postInBackground<AutosaveAnswer>(form.getAttribute('action') ?? '', attempt.body, {
    keepalive: String(attempt.body).length < keepaliveBytesMax,
    signal: AbortSignal.timeout(timeoutMs),
  });
  saving.unanswered = !outcome.ok && outcome.cause === 'offline' ? attempt : undefined;
  if (!outcome.ok) {
    showFailure(form, outcome);
    return false;
  }
  saving.lastSaveAt = performance.now();
  saving.gapMs = Math.min(2 * saving.gapMs, longestGapMs);
  cache.clear();
  if (form.isConnected) showSaved(form, attempt.snapshot, outcome.answer);
  return true;
}

/** What was typed has been taken back, so the form is as it is stored. */
function showUndone(form: HTMLFormElement): void {
  const state = statusOf(form)?.dataset['state'];
  if (state === 'unsaved' || state === 'failed')
    showStatus(form, 'saved', [autosaveWords.automatic[pageLang()]]);
}

function showFailure(form: HTMLFormElement, failure: Failure): void {
  const w = inLang(autosaveWords, pageLang());
  const willRetry = failure.cause !== 'refused';
  showStatus(form, 'failed', [`${w.notSaved} `, ...explanation(failure), willRetry ? ` ${w.willRetry}` : '']);
  if (willRetry) saveIn(form, retryMs);
}

function showSaved(form: HTMLFormElement, snapshot: Snapshot, answer: AutosaveAnswer): void {
  const w = inLang(autosaveWords, pageLang());
  const { hidden, address, progress, warning } = answer;
  for (const [name, value] of Object.entries(hidden)) setHidden(form, name, value);
  if (address) history.replaceState(history.state, '', address);
  if (progress) showProgress(progress);
  const [isWhole, isLatest] = [markSaved(form, snapshot, answer.unsaved), !hasChangedSince(snapshot)];
  if (!isWhole) showStatus(form, 'failed', [`${w.notSaved} ${warning ?? w.useButton}`]);
  else if (warning) showStatus(form, 'warning', [`${w.savedAt(answer.hour)}. ${warning}`]);
  else showStatus(form, isLatest ? 'saved' : 'unsaved', [isLatest ? w.savedAt(answer.hour) : w.pending]);
  if (!isLatest) schedule(form);
}

function setHidden(form: HTMLFormElement, name: string, value: string | null): void {
  const field = form.querySelector<HTMLInputElement>(`input[type=hidden][name="${CSS.escape(name)}"]`);
  if (value === null) field?.remove();
  else if (field) field.value = value;
  else form.append(Object.assign(document.createElement('input'), { type: 'hidden', name, value }));
}

function showProgress({ value, text }: NonNullable<AutosaveAnswer['progress']>): void {
  const shown = document.querySelector('[data-autosave-progress]');
  shown?.querySelector('.progress-text')?.replaceChildren(text);
  shown?.querySelector('progress')?.setAttribute('value', String(value));
}

function statusOf(form: HTMLFormElement): HTMLElement | null {
  return form.querySelector('.saved');
}

type Look = 'saved' | 'unsaved' | 'warning' | 'failed';

function showStatus(form: HTMLFormElement, look: Look, content: readonly (string | Node)[]): void {
  const status = statusOf(form);
  const text = content.map((one) => (typeof one === 'string' ? one : one.textContent)).join('');
  // A screen reader would say the same text again.
  if (!status || status.textContent === text) return;
  status.dataset['state'] = look;
  status.replaceChildren(...content);
}
