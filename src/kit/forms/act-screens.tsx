import type { ComponentChildren } from 'preact';
import type { FileFields } from '../files/multipart.ts';
import type { ActScreens } from '../http/route-line.ts';
import type { Screen, Visit } from '../http/visit.ts';
import { Notice } from '../ui/notice.tsx';
import { type Crumb, type PageOptions, page } from '../ui/page.tsx';
import { type DeclaredForm, declareForm, type FormHandling, type Sent } from './declare-form.tsx';
import type { FormContent, FormLook } from './form-spec.ts';
import { formWords } from './messages.ts';
import { hasRefusedForm } from './page-forms.tsx';

/** A page that is one form. */
export interface ActPage
  extends FormContent,
    Partial<FormLook>,
    Pick<PageOptions, 'tabs' | 'headers' | 'notice' | 'side'> {
  /** Where the form is sent, if the page is also drawn at another address. */
  readonly path?: string;
  /** A line above the title: what the page is about. */
  readonly kicker?: string;
  /** Also the button's text, unless `button` is given. */
  readonly title: string;
  readonly lead?: string;
  /** The last one is where the person comes from, and goes back to. */
  readonly crumbs: readonly Crumb[];
  /** What to read before answering. */
  readonly before?: ComponentChildren;
  /** What follows the form, other declared forms included. */
  readonly after?: ComponentChildren;
  /** Why it cannot be done now: said in place of the form, unless something was typed already. */
  readonly closed?: string | null;
  /** Says that it was sent, in place of the form. */
  readonly sent?: string | null;
  /** Shown in place of the form while something must be chosen first. */
  readonly instead?: ComponentChildren;
  /** Draws the page in place of `page`, for a form that is part of a larger one. */
  readonly draw?: (options: PageOptions) => Response;
}

export interface Act<Thing, Code extends string, Done> extends FormHandling<Thing, Code, Done> {
  page(visit: Visit, thing: Thing): ActPage;
}

export type { ActScreens, Sent };

export interface FormScreens<Thing = never> extends ActScreens {
  /** The form alone, for another page. Refused, it comes back on its own. */
  readonly Form: DeclaredForm<Thing>['Form'];
  /** For a second route, an upload, to which a button sends the whole form with its files. */
  postWithFiles(files: FileFields[string]): Screen;
}

/** The GET and the POST of a form: refused, it comes back with every fault and all that was typed; sent twice, it is done once. */
export function actScreens<Thing, Code extends string, Done>(
  act: Act<Thing, Code, Done>,
): FormScreens<Thing> {
  const { Form, postOn, postWithFilesOn } = declareForm<Thing, Code, Done>({
    ...act,
    form: (visit, thing) => {
      const shown = act.page(visit, thing);
      return { ...shown, path: shown.path ?? visit.path, button: shown.button ?? shown.title };
    },
    back: (visit, thing) => backOf(act.page(visit, thing)),
  });
  const draw = (visit: Visit, thing: Thing): Response => {
    const shown = act.page(visit, thing);
    const back = shown.crumbs.length > 0 && (
      <a href={visit.href(backOf(shown))}>{formWords.back[visit.lang]}</a>
    );
    const options: PageOptions = {
      title: shown.title,
      heading: { kicker: shown.kicker, lead: shown.lead },
      crumbs: shown.crumbs,
      tabs: shown.tabs,
      notice: shown.notice,
      side: shown.side,
      headers: shown.headers,
      body: (
        <>
          {shown.before}
          {(shown.closed || shown.sent) && !hasRefusedForm(visit) ? (
            <Notice kind={shown.closed ? 'info' : 'success'} text={shown.closed || shown.sent}>
              <p>{back}</p>
            </Notice>
          ) : (
            (!hasRefusedForm(visit) && shown.instead) || (
              <Form visit={visit} thing={thing} beside={shown.beside ?? back} />
            )
          )}
          {shown.after}
        </>
      ),
    };
    return shown.draw?.(options) ?? page(visit, options);
  };
  return {
    Form,
    upload: act.files !== undefined && (act.takesPlainPost ? 'optional' : true),
    show: async (visit) => draw(visit, await act.load(visit)),
    post: postOn(draw),
    postWithFiles: (files) => postWithFilesOn(draw, files),
  };
}

function backOf({ crumbs }: ActPage): string {
  return crumbs.at(-1)?.path ?? '/';
}
