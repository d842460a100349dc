// What a page says about the posts that the server keeps for its reader.
import type { VNode } from 'preact';
import { addressIn, inLang } from '../../base/i18n.ts';
import { formatDay, formatHour } from '../../dates/instant.ts';
import { type KeptForm, keptFormsOf } from '../../http/unsent/kept-forms.ts';
import { discardPath } from '../../http/unsent/names.ts';
import type { Visit } from '../../http/visit.ts';
import { Notice } from '../../ui/notice.tsx';
import { ResendForm, TypedValues } from '../../ui/resend-form.tsx';
import { formWords } from '../messages.ts';
import { unsentWords } from './messages.ts';
import { TypingField } from './typing-field.tsx';

/** Where a sign-in leads, or leaves another tab. */
const landingPaths = ['/mon-espace', '/mon-entreprise', '/connexion', '/connexion/envoi'];

/** A form that the page does not show again, or that has its own markup, can be sent as it was. */
export function Resumption({
  visit,
  kept,
  onPage,
}: {
  visit: Visit;
  kept: KeptForm;
  onPage: boolean;
}): VNode {
  const w = inLang(formWords, visit.lang);
  const { form, upload } = kept;
  const discard = (
    <form method="post" action={visit.href(discardPath)}>
      <TypingField visit={visit} id={kept.id} />
      <button type="submit" class="button" data-kind="secondary">
        {unsentWords.discard[visit.lang]}
      </button>
    </form>
  );
  if (onPage)
    return (
      <Notice kind="info" role="status" text={upload ? `${w.resumed} ${w.filesAgain}` : w.resumed}>
        {discard}
      </Notice>
    );
  return (
    <Notice kind="warning" role="status" text={w.notSaved}>
      <TypedValues form={form} />
      {!upload && <ResendForm form={form} action={addressIn(visit.lang, kept.address)} label={w.sendAgain} />}
      {discard}
    </Notice>
  );
}

/** Links to this page's kept forms, other than the one shown. After a sign-in, to those of every page. */
export function KeptFormLinks({ visit, shown }: { visit: Visit; shown: KeptForm | null }): VNode | null {
  const { lang } = visit;
  if (visit.request.method !== 'GET') return null;
  const listsAll = shown?.awaits === 'sign-in' || landingPaths.includes(visit.path);
  const others = keptFormsOf(visit).filter(
    (one) => one !== shown && one.author !== '' && (listsAll || one.page === visit.address),
  );
  if (others.length === 0) return null;
  return (
    <Notice kind="info" title={unsentWords.title[lang]}>
      {others.map(({ id, back, at }, rank) => (
        <p key={id}>
          <a href={addressIn(lang, back)}>
            {unsentWords.resume[lang](`${formatDay(at, lang)}, ${formatHour(at, lang)}`)}
            {others.length > 1 && ` (${rank + 1}/${others.length})`}
          </a>
        </p>
      ))}
    </Notice>
  );
}
