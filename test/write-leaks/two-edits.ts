// Opens a form, lets a second save pass, then sends the form that was opened. `forms.test.ts` judges what is left of that save.
import type { HTMLElement } from 'node-html-parser';
import { sha256 } from '#kit/base/ids.ts';
import { splitScope } from '#kit/context/scope.ts';
import type { Connection } from '#kit/db/connection.ts';
import { versionField, versionOf } from '#kit/forms/form-version.ts';
import { isVersionName } from '#kit/forms/hidden-version.ts';
import { seedsToPlay } from '../harness/seeds.ts';
import type { SeenPage, SentForm } from '../harness/visitor.ts';
import { changesOf } from './changes.ts';
import { changedFields, controlsOf, type Edit, editsOf, nameOf } from './field-edits.ts';
import { type App, fieldsOf, formsAt, read, seen } from './page-forms.ts';

export interface TwoEdits {
  /** The fields that a second save changed while the form was open. Empty where no save could be made to show. */
  readonly played: readonly string[];
  /** Those that the open form then put back. */
  readonly lost: readonly string[];
}

const seeds = seedsToPlay(1);
/** For each form and seed, beside the story's own save. */
const editsPlayed = 2;
const editsTried = 5;
const closedForm = 'the save that closed the form';

function withoutScope(path: string): string {
  return splitScope(path).path;
}

function isVersion(name: string): boolean {
  return name === versionField || isVersionName(name);
}

function hiddenInputs(form: HTMLElement): HTMLElement[] {
  return form.querySelectorAll('input[type=hidden]').filter((one) => !/^(once$|_)/.test(nameOf(one)));
}

/** In the seed's order. Fields that come filled and that the form's version does not cover are the likeliest to be lost: they go first. A blank row is seldom accepted. */
function inSeededOrder(form: HTMLElement, seed: string): Edit[] {
  const drawn = fieldsOf(form);
  const keyOf = ([name]: Edit): string => {
    const text = drawn.getAll(name).join('\n');
    const isCovered = drawn.get(versionField)?.includes(versionOf([name], { [name]: text }));
    const isBlankRow = text === '' && /-\d+-/.test(name);
    return `${Number(isBlankRow)} ${Number(text === '' || isCovered === true)} ${sha256(`${seed} ${name}`)}`;
  };
  return editsOf(form).toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
}

class Player {
  readonly played: string[] = [];
  readonly lost: string[] = [];
  readonly #changed = new Set<string>();
  readonly #app: App;
  readonly #sent: SentForm;
  readonly #page: URL;

  constructor(app: App, sent: SentForm, page: URL) {
    this.#app = app;
    this.#sent = sent;
    this.#page = page;
  }

  /** Of the page's forms at that address, the one with the story's hidden fields and most of its other fields. */
  async open(): Promise<HTMLElement | undefined> {
    const { body, cookie } = this.#sent;
    const isSame = (one: HTMLElement): boolean =>
      isVersion(nameOf(one)) || !body.has(nameOf(one)) || body.get(nameOf(one)) === one.getAttribute('value');
    const likeness = (form: HTMLElement): number =>
      [...hiddenInputs(form), ...controlsOf(form)].filter((one) => body.has(nameOf(one))).length;
    return formsAt(await read(this.#app, this.#page, cookie), this.#sent, withoutScope)
      .filter((form) => hiddenInputs(form).every(isSame))
      .toSorted((a, b) => likeness(b) - likeness(a))[0];
  }

  async #send(body: SentForm['body']): Promise<SeenPage> {
    const { url, cookie } = this.#sent;
    return seen(await this.#app(new Request(url, { method: 'POST', body, headers: { cookie } })), url);
  }

  #post(form: HTMLElement, edits: readonly Edit[] = []): Promise<SeenPage> {
    const fields = fieldsOf(form);
    // A form may require what it does not show again, such as the reason for a correction.
    for (const name of controlsOf(form).map(nameOf)) {
      const typed = this.#sent.body.get(name);
      if (fields.get(name) === '' && typeof typed === 'string' && !this.#changed.has(name))
        fields.set(name, typed);
    }
    for (const [name, values] of [...edits, ['once', [crypto.randomUUID()]] as const]) {
      fields.delete(name);
      for (const value of values) fields.append(name, value);
    }
    const multipart = new FormData();
    for (const [name, value] of fields) multipart.append(name, value);
    return this.#send(form.hasAttribute('enctype') ? multipart : fields);
  }

  /** The second save is the story's own. Gives the form as it is afterwards. */
  async playStory(opened: HTMLElement): Promise<HTMLElement | undefined> {
    const { body } = this.#sent;
    await this.#send(body);
    const saved = await this.open();
    if (!saved) return undefined;
    const shown = fieldsOf(saved);
    const plain = (values: readonly unknown[]): string => values.join().replace(/\s/g, '');
    const fields = changedFields(opened, saved).filter(
      (name) => shown.get(name) && plain(shown.getAll(name)) === plain(body.getAll(name)),
    );
    return fields.length > 0 ? this.#sendOutdated(opened, saved, fields, []) : saved;
  }

  /** The story's answers, from the form as it was opened. */
  async sendAgain(opened: HTMLElement): Promise<void> {
    const { body } = this.#sent;
    const typed = [...new Set(body.keys())].filter((name) => !isVersion(name));
    await this.#post(
      opened,
      typed.map((name) => [name, body.getAll(name).filter((one) => typeof one === 'string')]),
    );
  }

  /** Each second save changes one field, and the open form then changes another one. */
  async playSeed(first: HTMLElement, seed: number): Promise<HTMLElement | undefined> {
    let form: HTMLElement | undefined = first;
    let left = editsPlayed;
    const names = inSeededOrder(first, `${seed}`).map(([name]) => name);
    for (const [rank, name] of names.slice(0, editsTried).entries()) {
      if (!form || left === 0 || this.lost.length > 0) break;
      const opened: HTMLElement = form;
      const editOf = (field?: string): Edit[] => editsOf(opened).filter(([one]) => one === field);
      if ((await this.#post(opened, editOf(name))).status >= 400) continue;
      form = await this.open();
      if (!form || !changedFields(opened, form).includes(name)) continue;
      // A form that adds records may propose something else each time.
      if (fieldsOf(form).getAll(name).join() !== editOf(name)[0]?.[1].join()) continue;
      form = await this.#sendOutdated(opened, form, [name], editOf(names[rank + 1]));
      left -= 1;
    }
    return form;
  }

  async #sendOutdated(
    opened: HTMLElement,
    saved: HTMLElement,
    fields: readonly string[],
    edits: readonly Edit[],
  ): Promise<HTMLElement | undefined> {
    for (const name of fields) this.#changed.add(name);
    const isMistyped = (await this.#post(opened, edits)).status === 422 && edits.length > 0;
    if (isMistyped) await this.#post(opened);
    const after = await this.open();
    if (!after) return undefined;
    const lost = changedFields(saved, after).filter((name) => fields.includes(name));
    this.lost.push(...lost);
    const isFirst = this.played.length === 0;
    this.played.push(...fields);
    if (!isFirst || lost.length > 0 || hiddenOf(opened) === hiddenOf(after)) return after;
    if (await this.#takesVersionSilently(opened, after))
      this.lost.push(`${fields.join()}, after a refusal for other fields`);
    return this.open();
  }

  /** Sent with bad answers, an outdated form that comes back up to date must say more than it does when sent once more. */
  async #takesVersionSilently(outdated: HTMLElement, latest: HTMLElement): Promise<boolean> {
    const bad = outdated
      .querySelectorAll('input[type=text],textarea,select')
      .map((one): Edit => [nameOf(one), [one.tagName === 'INPUT' ? 'x'.repeat(400) : '']]);
    const refused = await this.#post(outdated, bad);
    const returned = formsAt(refused, this.#sent, withoutScope).find(
      (one) => hiddenOf(one) === hiddenOf(latest),
    );
    const faultsOf = (shown: SeenPage): string | undefined =>
      shown.root.querySelector('.error-summary')?.text;
    if (!returned || !faultsOf(refused)) return false;
    return faultsOf(refused) === faultsOf(await this.#post(returned));
  }
}

/** The hidden fields that an action reads, among which a record's own version number. */
function hiddenOf(form: HTMLElement): string {
  return hiddenInputs(form)
    .map((one) => one.getAttribute('value'))
    .join();
}

/** A form on a selection has the version of that selection, and a new record's version is blank or zero. */
function hasVersion(form: HTMLElement): boolean {
  const drawn = fieldsOf(form);
  return [...drawn].some(
    ([name, value]) => isVersion(name) && !/^0?$/.test(value) && !(name === 'seen' && drawn.has('list')),
  );
}

function mayShowRecord(form: HTMLElement): boolean {
  const drawn = fieldsOf(form);
  return hasVersion(form) || controlsOf(form).some((one) => drawn.get(nameOf(one)));
}

/** Such a form may carry a version, but the fields in which the story typed are drawn as before once it is saved. */
function onlyAdds({ body }: SentForm, opened: HTMLElement, saved: HTMLElement): boolean {
  const [before, remaining] = [fieldsOf(opened), controlsOf(saved).map(nameOf)];
  const changed = changedFields(opened, saved);
  const typed = controlsOf(opened)
    .map(nameOf)
    .filter((name) => body.has(name) && body.getAll(name).join() !== before.getAll(name).join());
  return typed.length > 0 && typed.every((name) => remaining.includes(name) && !changed.includes(name));
}

/** A form is often posted to its own page, or one or two steps below it. */
async function pageNear(app: App, sent: SentForm): Promise<URL | null> {
  const segments = sent.url.pathname.split('/');
  for (const steps of [0, 1, 2].filter((one) => one < segments.length - 1)) {
    const page = new URL(segments.slice(0, segments.length - steps).join('/'), sent.url);
    if (formsAt(await read(app, page, sent.cookie), sent, withoutScope).length > 0) return page;
  }
  return null;
}

/** Null unless it is an edit form: it has fields, and it carries a version or shows what was saved with it. */
export async function playTwoEdits(
  connection: Connection,
  newApp: () => App,
  sent: SentForm,
  shownOn: URL | null,
): Promise<TwoEdits | null> {
  // Such a form adds a record each time, and may propose the values of the last one.
  if (/\/nouve(au|lle)$/.test(sent.url.pathname)) return null;
  const app = newApp();
  const page = shownOn ?? (await pageNear(app, sent));
  if (!page) return null;
  await connection.exec('savepoint two_edits');
  const playSeeds = async (player: Player, first: HTMLElement): Promise<void> => {
    let form: HTMLElement | undefined = first;
    for (const seed of seeds) if (form && mayShowRecord(form)) form = await player.playSeed(form, seed);
  };
  const player = new Player(app, sent, page);
  const opened = await player.open();
  if (!opened || controlsOf(opened).length === 0) return null;
  const saved = await player.playStory(opened);
  if (saved) {
    await playSeeds(player, saved);
    const { played, lost } = player;
    return played.length > 0 || (hasVersion(opened) && !onlyAdds(sent, opened, saved))
      ? { played, lost }
      : null;
  }
  // The story's save closed the form. With its outdated version it must now write nothing, and it may stay open after other saves.
  const written = hasVersion(opened) && (await changesOf(connection, () => player.sendAgain(opened)));
  await connection.exec('rollback to savepoint two_edits');
  const other = new Player(newApp(), sent, page);
  await playSeeds(other, opened);
  const hasWritten = written && [...written.added, ...written.removed].length > 0;
  // `_version` rightly accepts answers that equal the stored ones, which shows nothing.
  if (written && !(hasWritten && fieldsOf(opened).has(versionField))) {
    other.played.push(closedForm);
    if (hasWritten) other.lost.push(closedForm);
  }
  return other.played.length > 0 ? { played: other.played, lost: other.lost } : null;
}
