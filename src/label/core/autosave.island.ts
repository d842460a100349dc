// Client behaviour: a form with data-autosave, or a part of one, saves itself after two seconds of pause and when a field is left.
// `data-fields` names what is sent, with the version beside it. Without it the buttons of the form do the same work; on a conflict it
// only says so and leaves the choice to the page.

const pauseMs = 2_000;
const retryMs = 10_000;

type Hint = 'saving' | 'saved' | 'unsaved' | 'failed' | 'conflict' | 'refused';
const looks: Readonly<Record<Hint, string>> = {
  saving: 'saving',
  saved: 'saved',
  unsaved: 'unsaved',
  failed: 'failed',
  conflict: 'failed',
  refused: 'failed',
};

export function startAutosave(): void {
  document.addEventListener('turbo:load', attachAll);
  document.addEventListener('turbo:render', attachAll);
  attachAll();
}

function attachAll(): void {
  for (const part of document.querySelectorAll<HTMLElement>('[data-autosave]')) {
    const form = part.closest('form');
    if (!form) continue;
    const fields = 'whole' in part.dataset ? null : (part.dataset['fields'] ?? 'text ready').split(' ');
    attach({ part, form, fields });
  }
}

/** What saves itself: the whole form, or one part of it. The reason of a blank is no field: half a reason is not an answer. */
interface Saved {
  readonly part: HTMLElement;
  readonly form: HTMLFormElement;
  /** Null for a form with data-whole: every field it has. */
  readonly fields: readonly string[] | null;
}

function attach(saved: Saved): void {
  const { part, form, fields } = saved;
  // A page drawn again keeps its elements: listening twice would save twice.
  if (part.dataset['autosave'] === 'on') return;
  part.dataset['autosave'] = 'on';
  const status = part.querySelector<HTMLElement>('.saved');
  const say = (hint: Hint, after = ''): void => {
    if (!status) return;
    status.dataset['state'] = looks[hint];
    status.textContent = `${status.dataset[hint] ?? ''}${after}`;
  };
  let timer: ReturnType<typeof setTimeout> | undefined;
  let running = false;
  let kept = typed(saved);

  const save = async (): Promise<void> => {
    clearTimeout(timer);
    const now = typed(saved);
    if (running || form.ariaBusy === 'true' || now === kept || !part.isConnected) return;
    running = true;
    say('saving');
    const release = holdSubmission(form);
    const next = await send(saved, now, say);
    if (next === 'kept') kept = now;
    running = false;
    if (next === 'retry') timer = setTimeout(save, retryMs);
    else if (next === 'kept' && typed(saved) !== kept) timer = setTimeout(save, pauseMs);
    release();
  };

  part.addEventListener('input', (event) => {
    if (fields && !fields.includes((event.target as HTMLInputElement).name)) return;
    say('unsaved');
    clearTimeout(timer);
    timer = setTimeout(save, pauseMs);
  });
  part.addEventListener('focusout', () => void save());
  form.addEventListener('submit', () => clearTimeout(timer));
}

/** Delays the form until the returned function is called: sent during a save, it would carry the old version and conflict with it. */
function holdSubmission(form: HTMLFormElement): () => void {
  let held: SubmitEvent | null = null;
  const hold = (event: SubmitEvent): void => {
    if (event.defaultPrevented) return;
    event.preventDefault();
    held = event;
  };
  form.addEventListener('submit', hold);
  return () => {
    form.removeEventListener('submit', hold);
    if (held && form.isConnected) form.requestSubmit(held.submitter);
  };
}

/** What autosave sends and compares: the fields it is told to, and nothing else of the form. */
function typed({ form, fields }: Saved): string {
  const data = new FormData(form);
  if (fields !== null) return JSON.stringify(fields.map((name) => [name, data.get(name) ?? '']));
  return JSON.stringify([...data].filter(([name, value]) => typeof value === 'string' && name !== 'version'));
}

/** See `autosave.page.ts`. */
interface Answer {
  readonly version: number;
  readonly hour: string | null;
  readonly progress?: { readonly value: number; readonly text: string };
}

function showProgress({ value, text }: NonNullable<Answer['progress']>): void {
  const shown = document.querySelector('[data-autosave-progress]');
  shown?.querySelector('.progress-text')?.replaceChildren(text);
  shown?.querySelector('progress')?.setAttribute('value', String(value));
}

async function send(
  { part, form }: Saved,
  now: string,
  say: (hint: Hint, after?: string) => void,
): Promise<'kept' | 'retry' | 'stop'> {
  const version = part.querySelector<HTMLInputElement>('input[name^=version]');
  const sent = JSON.parse(now) as [string, string][];
  const body = new URLSearchParams([
    ...sent,
    ['act', 'save'],
    [version?.name ?? 'version', version?.value ?? '0'],
  ]);
  try {
    const response = await fetch(form.action, {
      method: 'POST',
      headers: { accept: 'application/json' },
      body,
      keepalive: now.length < 60_000,
    });
    if (response.ok && response.headers.get('content-type')?.startsWith('application/json')) {
      const answer = (await response.json()) as Answer;
      if (version) version.value = String(answer.version);
      say('saved', ` ${answer.hour ?? ''}`);
      if (answer.progress && part.isConnected) showProgress(answer.progress);
      return 'kept';
    }
    if (response.status >= 502) throw new Error('unavailable');
    say(response.status === 409 ? 'conflict' : 'refused');
    return 'stop';
  } catch {
    say('failed');
    return 'retry';
  }
}
