// What the forms of one page share: the form that came back refused or after a sign-in, and the field ids in use.

import { type ComponentChildren, createContext, type VNode } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { addressIn, inLang, type Lang } from '../base/i18n.ts';
import { isResuming, type KeptForm, keptForm } from '../http/expired-sign-in.ts';
import type { FormState } from '../http/form.ts';
import type { Visit } from '../http/visit.ts';
import { Notice } from '../ui/notice.tsx';
import { ResendForm, TypedValues } from '../ui/resend-form.tsx';
import { TypedText } from '../ui/typed-text.tsx';
import { ErrorSummary } from './fields.tsx';
import { buttonsOf, type FormSpec } from './form-spec.ts';
import { versionField } from './form-version.ts';
import { isConflictCode } from './hidden-version.ts';
import { formWords } from './messages.ts';
import { fieldsOf } from './questions.tsx';
import { typedTexts } from './typed-answers.ts';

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
    if (names.some((name) => this.#names.has(name))) return { prefix: `${this.#count}-`, returned };
    for (const name of names) this.#names.add(name);
    return { prefix: '', returned };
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
  const kept = isResuming(visit) ? keptForm(visit) : null;
  const resumed = kept?.page === visit.address ? kept : null;
  const body = (forms: FormsOfPage): VNode => (
    <formsOfPage.Provider value={forms}>{children}</formsOfPage.Provider>
  );
  const isOnPage = (): boolean => {
    const trial = new FormsOfPage(visit, refused, resumed);
    renderToString(body(trial));
    return trial.taken;
  };
  return (
    <>
      {refused && <Refusal lang={lang} refused={refused} onPage={isOnPage()} />}
      {resumed && <Resumption visit={visit} kept={resumed} onPage={isOnPage()} />}
      {!kept && isResuming(visit) && <Notice kind="info" text={formWords.notKept[lang]} />}
      {visit.path === '/connexion' && visit.viewer.personId === null && keptForm(visit) && (
        <Notice kind="info" role="status" text={formWords.expired[lang]} />
      )}
      {body(new FormsOfPage(visit, refused, resumed))}
    </>
  );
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

/** A form that the page does not show again, or that has its own markup, can be sent as it was. */
function Resumption({ visit, kept, onPage }: { visit: Visit; kept: KeptForm; onPage: boolean }): VNode {
  const w = inLang(formWords, visit.lang);
  const { form, upload } = kept;
  if (onPage)
    return <Notice kind="info" role="status" text={upload ? `${w.resumed} ${w.filesAgain}` : w.resumed} />;
  return (
    <Notice kind="warning" role="status" text={w.notSaved}>
      <TypedValues form={form} />
      {!upload && <ResendForm form={form} action={addressIn(visit.lang, kept.address)} label={w.sendAgain} />}
    </Notice>
  );
}
