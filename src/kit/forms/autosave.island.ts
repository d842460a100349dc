// A form with `data-autosave` is stored while it is typed. See "Drafts" in docs/reference/forms.md.
import { cache } from '@hotwired/turbo';
import { inLang } from '../base/i18n.ts';
import { autosaveWords } from './autosave.messages.ts';
import { explanation, type Failure, holdButtons, pageLang, postInBackground } from './background.island.ts';
import { type AutosaveAnswer, autosaveField, type StoredDraft } from './background.ts';
import { compactBody, keepaliveBytesMax, lastSaveBody } from './last-save.ts';
import { mergeIntoForm } from './merge.island.ts';
import {
  formOf,
  hasChangedSince,
  isReleased,
  isUnsaved,
  markSaved,
  type Snapshot,
  snapshotOf,
  storedLongTexts,
} from './unsaved.island.ts';
import { updateCopy } from './unsent/copies.island.ts';

const pauseMs = 2_000;
/** Each save is an entry of the journal, so the time between two of them doubles up to this. No change waits longer. */
const longestGapMs = 30_000;
const retryMs = 10_000;
const timeoutMs = 20_000;

interface Attempt {
  readonly body: URLSearchParams;
  readonly snapshot: Snapshot;
  /** It must outlive the page. */
  readonly isLast: boolean;
}

interface Saving {
  timer?: number;
  running?: Promise<void> | undefined;
  gapMs: number;
  lastSaveAt: number;
  /** When the oldest change that waits was made. */
  waitingSince?: number | undefined;
  /** Those sent since the last answer, which may have been stored. The next save names them, or it would conflict with them. */
  unanswered: Attempt[];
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
  document.addEventListener('visibilitychange', () => (document.hidden ? saveBeforeClosing() : saveDrafts()));
  addEventListener('pagehide', saveBeforeClosing);
  addEventListener('online', saveDrafts);
}

export function isDraft(form: HTMLFormElement): boolean {
  return 'autosave' in form.dataset;
}

/** Saves at once the drafts of the page that hold a change. */
export async function saveDrafts(): Promise<void> {
  await Promise.all([...document.forms].filter(isUnsaved).map((form) => saveNow(form)));
}

/** A hidden tab may be closed without another event, so this does not wait for a save that is under way. */
function saveBeforeClosing(): void {
  for (const form of [...document.forms].filter((one) => isDraft(one) && !isReleased(one))) {
    const saving = savingOf(form);
    const latest = saving.unanswered.at(-1);
    const isSent = saving.running && latest?.isLast && !hasChangedSince(latest.snapshot);
    if (!isSent && (latest || isUnsaved(form))) void startSave(form, saving, true);
  }
}

function savingOf(form: HTMLFormElement): Saving {
  const saving = savings.get(form) ?? { gapMs: pauseMs, lastSaveAt: -Infinity, unanswered: [] };
  savings.set(form, saving);
  return saving;
}

export function schedule(form: HTMLFormElement): void {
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
  if (!evenUnchanged && saving.unanswered.length === 0 && !isUnsaved(form)) return showUndone(form);
  await startSave(form, saving, false);
}

function startSave(form: HTMLFormElement, saving: Saving, isLast: boolean): Promise<void> {
  const running = save(form, saving, isLast).finally(() => {
    if (saving.running === running) saving.running = undefined;
  });
  saving.running = running;
  holdButtons(
    form,
    running.then(() => true),
  );
  return running;
}

async function save(form: HTMLFormElement, saving: Saving, isLast: boolean, warning?: string): Promise<void> {
  const body = new URLSearchParams({ [autosaveField]: 'yes' });
  for (const [name, value] of new FormData(form)) if (typeof value === 'string') body.append(name, value);
  const attempt = { body, snapshot: snapshotOf(form), isLast };
  const earlier = saving.unanswered;
  const sent = compactBody(
    lastSaveBody(
      body,
      isLast ? storedLongTexts(form) : {},
      earlier.map((one) => one.body),
    ),
  );
  saving.unanswered = [...earlier.filter((one) => String(one.body) !== String(body)), attempt];
  const outcome = await postInBackground<AutosaveAnswer>(form.getAttribute('action') ?? '', sent, {
    // The limit is shared by all such requests, so the other saves leave it to the last.
    keepalive: isLast && sent.size < keepaliveBytesMax,
    signal: AbortSignal.timeout(timeoutMs),
  });
  // A later save has replaced this one.
  if (saving.unanswered.at(-1) !== attempt) return;
  if (!outcome.ok) {
    if (outcome.cause !== 'offline') saving.unanswered = earlier;
    if (outcome.theirs && takeTheirs(form, outcome.theirs)) {
      saving.unanswered = [];
      return save(form, saving, false, autosaveWords.merged[pageLang()]);
    }
    // The page is still there, and can send its texts whole.
    return isLast ? save(form, saving, false) : showFailure(form, outcome);
  }
  saving.unanswered = [];
  saving.lastSaveAt = performance.now();
  saving.gapMs = Math.min(2 * saving.gapMs, longestGapMs);
  cache.clear();
  if (form.isConnected) showSaved(form, attempt.snapshot, { warning, ...outcome.answer });
}

/** The form takes the colleague's version only with their text, or its next save would erase their work. */
function takeTheirs(form: HTMLFormElement, { texts, versions }: StoredDraft): boolean {
  const held = new FormData(form);
  const newer = Object.entries(versions).filter(([name, value]) => held.get(name) !== value);
  if (newer.length === 0 || !mergeIntoForm(form, texts)) return false;
  for (const [name, value] of newer) setHidden(form, name, value);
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
  updateCopy(form);
  form.querySelector('[data-unavailable]')?.remove();
  if (!isWhole) showStatus(form, 'failed', [`${w.notSaved} ${warning ?? w.useButton}`]);
  else if (warning) showStatus(form, 'warning', [`${w.savedAt(answer.hour)}. ${warning}`], warning);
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

/** What each line last had a screen reader say: a failure, a warning, or that all is saved. */
const announced = new WeakMap<HTMLElement, string>();

/** Announces the first save, each new problem, and the save that ends it. `news` stands for a text that changes with the hour. */
function showStatus(
  form: HTMLFormElement,
  look: Look,
  content: readonly (string | Node)[],
  news?: string,
): void {
  const status = statusOf(form);
  const text = content.map((one) => (typeof one === 'string' ? one : one.textContent)).join('');
  // A screen reader would say the same text again.
  if (!status || status.textContent === text) return;
  status.dataset['state'] = look;
  const subject = news ?? (look === 'saved' ? look : text);
  const isNews = look !== 'unsaved' && announced.get(status) !== subject;
  if (isNews) announced.set(status, subject);
  const [silent, spoken] = status.children;
  silent?.replaceChildren(...(isNews ? [] : content));
  spoken?.replaceChildren(...(isNews ? content : []));
}
