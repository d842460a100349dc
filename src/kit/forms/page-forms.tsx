// What the forms of one page share: the form that came back refused or after a sign-in, and the field ids in use.

import { type ComponentChildren, createContext, type VNode } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { addressIn, type Lang } from '../base/i18n.ts';
import type { FormState } from '../http/form.ts';
import {
  awaitsSignIn,
  isResuming,
  type KeptForm,
  keptFormsOf,
  resumedForm,
} from '../http/unsent/kept-forms.ts';
import type { Visit } from '../http/visit.ts';
import { Notice } from '../ui/notice.tsx';
import { TypedText } from '../ui/typed-text.tsx';
import { ErrorSummary } from './fields.tsx';
import { buttonsOf, type FormSpec } from './form-spec.ts';
import { versionField } from './form-version.ts';
import { isConflictCode } from './hidden-version.ts';
import { formWords } from './messages.ts';
import { fieldsOf } from './questions.tsx';
import { typedTexts } from './typed-answers.ts';
import { KeptFormLinks, Resumption } from './unsent/notices.tsx';

/** A refused submission. The code of each fault is already its sentence. */
export interface RefusedForm {
  readonly declaration: object;
  readonly spec: FormSpec;
  readonly state: FormState;
  /** The action's refusal codes. */
  readonly codes?: readonly string[];
  /** Over a limit: there is nothing to correct. */
  readonly mustWait?: boolean;
}

const refusedForms = new WeakMap<Request, RefusedForm>();

/** Draws a page with the faults, and the form with all that was typed. */
export async function withRefusedForm(
  visit: Visit,
  refused: RefusedForm,
  draw: () => Response | Promise<Response>,
): Promise<Response> {
  refusedForms.set(visit.request, refused);
  try {
    return await draw();
  } finally {
    // If the page is not the reader's, faults on "not found" would tell that its record exists.
    refusedForms.delete(visit.request);
  }
}

/** Whether this page is drawn for a refused form. */
export function hasRefusedForm(visit: Visit): boolean {
  return refusedForms.has(visit.request);
}

/** Whether this page is drawn for a form that was refused with this code. */
export function wasRefusedWith(visit: Visit, code: string): boolean {
  return refusedForms.get(visit.request)?.codes?.includes(code) ?? false;
}

/** Where a form stands on its page. */
export interface FormPlace {
  /** Put in its field ids, which would otherwise be those of an earlier form. */
  readonly prefix: string;
  /** What was typed, if this is the form that came back. */
  readonly returned: FormState | null;
  /** It came back because of somebody else's change, which sending it again would replace. */
  readonly isConflict?: boolean;
  /** The id of the kept form that it shows. Empty for a new filling, and absent if it continues the page's post. */
  readonly typingId?: string | undefined;
}

class FormsOfPage {
  readonly #visit: Visit;
  readonly #refused: RefusedForm | null;
  readonly #resumed: KeptForm | null;
  readonly #names: Set<string>;
  #count = 0;
  /** Whether a form of the page took what came back. */
  taken = false;

  constructor(visit: Visit, refused: RefusedForm | null, resumed: KeptForm | null) {
    this.#visit = visit;
    this.#refused = refused;
    this.#resumed = resumed;
    // The refused form keeps the plain ids, to which the summary links.
    this.#names = new Set(refused ? namesOf(refused.spec, visit.lang) : []);
  }

  place(declaration: object, spec: FormSpec): FormPlace {
    const returned = this.taken ? null : this.#returnedTo(declaration, spec);
    this.taken ||= returned !== null;
    if (returned && this.#refused) return { prefix: '', returned, isConflict: isConflict(this.#refused) };
    this.#count += 1;
    const names = namesOf(spec, this.#visit.lang);
    const typingId = returned ? this.#resumed?.id : this.#continuesPost(spec) ? undefined : '';
    if (names.some((name) => this.#names.has(name))) return { prefix: `${this.#count}-`, returned, typingId };
    for (const name of names) this.#names.add(name);
    return { prefix: '', returned, typingId };
  }

  /** A preview's form is sent to the same address as the form before it. */
  #continuesPost({ path }: FormSpec): boolean {
    const visit = this.#visit;
    return !this.#refused && visit.href(path).split(/[?#]/)[0] === visit.url.pathname;
  }

  #returnedTo(declaration: object, spec: FormSpec): FormState | null {
    const refused = this.#refused;
    if (refused)
      return refused.declaration === declaration && identityOf(refused.spec) === identityOf(spec)
        ? refused.state
        : null;
    if (!this.#resumed || !wasSentFrom(this.#visit, this.#resumed, spec)) return null;
    return { values: typedTexts(this.#resumed.form, fieldsOf(spec.questions, this.#visit.lang)), faults: [] };
  }
}

export const formsOfPage = createContext<FormsOfPage | null>(null);

/** Put in the field ids of a part that is loaded into a page which already has forms. */
export const fieldIdPrefix = createContext('');

/** A merged form has faults and no code: its action did not run. */
function isConflict({ codes = [], state }: RefusedForm): boolean {
  return codes.length === 0 ? state.faults.length > 0 : codes.some(isConflictCode);
}

function namesOf(spec: FormSpec, lang: Lang): string[] {
  return fieldsOf(spec.questions, lang).map((one) => one.name);
}

function identityOf({ path, hidden }: FormSpec): string {
  return JSON.stringify([path, hidden ?? {}]);
}

function wasSentFrom(visit: Visit, { address, form, upload }: KeptForm, spec: FormSpec): boolean {
  const [own = '', sentTo] = [visit.href(spec.path).split('#')[0], addressIn(visit.lang, address)];
  const hidden = Object.entries(spec.hidden ?? {});
  const known = new Set([
    'once',
    versionField,
    ...namesOf(spec, visit.lang),
    ...hidden.map(([name]) => name),
    ...buttonsOf(spec).map((one) => one.name),
  ]);
  return (
    // A draft's files go to a second route, below its own.
    (sentTo === own || (upload && sentTo.startsWith(`${own}/`))) &&
    hidden.every(([name, value]) => form.values[name] === value) &&
    Object.keys(form.values).every((name) => known.has(name))
  );
}

/** Wraps the body of every page. */
export function PageForms({ visit, children }: { visit: Visit; children: ComponentChildren }): VNode {
  const { lang } = visit;
  const refused = refusedForms.get(visit.request) ?? null;
  const kept = resumedForm(visit);
  const body = (forms: FormsOfPage): VNode => (
    <formsOfPage.Provider value={forms}>{children}</formsOfPage.Provider>
  );
  const isOnPage = (candidate: KeptForm | null): boolean => {
    const trial = new FormsOfPage(visit, refused, candidate);
    renderToString(body(trial));
    return trial.taken;
  };
  const resumed = kept?.page === visit.address ? kept : (underReview(visit).find(isOnPage) ?? null);
  return (
    <>
      {refused && <Refusal lang={lang} refused={refused} onPage={isOnPage(null)} />}
      {resumed && <Resumption visit={visit} kept={resumed} onPage={isOnPage(resumed)} />}
      <KeptFormLinks visit={visit} shown={resumed} />
      {!kept && !resumed && isResuming(visit) && <Notice kind="info" text={formWords.notKept[lang]} />}
      {visit.path === '/connexion' && visit.viewer.personId === null && awaitsSignIn(visit) && (
        <Notice kind="info" role="status" text={formWords.expired[lang]} />
      )}
      {body(new FormsOfPage(visit, refused, resumed))}
    </>
  );
}

/** Trying one costs a drawing of the page. The older ones still have their link. */
const reviewsTriedMax = 3;

function underReview(visit: Visit): KeptForm[] {
  if (visit.request.method !== 'GET') return [];
  return keptFormsOf(visit)
    .filter(({ awaits, page }) => awaits === 'review' && page === visit.address)
    .slice(0, reviewsTriedMax);
}

function refusalTitle({ mustWait, codes }: RefusedForm, lang: Lang): string | undefined {
  if (mustWait) return formWords.waitTitle[lang];
  // A merged form has no code: its action did not run.
  return codes?.every(isConflictCode) ? formWords.changedTitle[lang] : undefined;
}

function Refusal({ lang, refused, onPage }: { lang: Lang; refused: RefusedForm; onPage: boolean }): VNode {
  const { spec, state } = refused;
  const title = refusalTitle(refused, lang);
  if (onPage) return <ErrorSummary lang={lang} state={state} sentences={{}} title={title} />;
  const faults = state.faults.map(({ code }) => ({ field: null, code }));
  const texts = fieldsOf(spec.questions, lang).filter(
    ({ kind, name }) => ['text', 'long'].includes(kind) && state.values[name]?.trim(),
  );
  return (
    <>
      <ErrorSummary lang={lang} state={{ ...state, faults }} sentences={{}} title={title} />
      {texts.length > 0 && (
        <Notice kind="warning" text={formWords.formGone[lang]}>
          {texts.map(({ name, label }) => (
            <TypedText key={name} text={`${label}\n${state.values[name]}`} />
          ))}
        </Notice>
      )}
    </>
  );
}
