// What a link shows when it leads nowhere, has expired, was withdrawn, or comes too late.

import type { ComponentChildren } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { hasRefusedForm } from '#kit/forms/page-forms.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { copyWords } from './copies/messages.ts';
import { linkRenewal } from './copies/page.ts';
import { findLetterLink, type LetterLink, type OpenLetterLink } from './link.queries.ts';
import { privateHeaders } from './paths.rules.ts';
import { letterSigningWords } from './signing.messages.ts';

type ClosedLink = Exclude<LetterLink, OpenLetterLink> | { readonly door: 'closed' };

/** `typed` is a letter's text that was posted to it. */
export function closedLinkPage(visit: Visit, link: ClosedLink, typed = ''): Response {
  const w = inLang(letterSigningWords, visit.lang);
  const { door } = link;
  const draw = (status: number, body: ComponentChildren): Response =>
    page(visit, {
      title: w[`${door}Title`],
      ...(!hasRefusedForm(visit) && { status }),
      headers: privateHeaders,
      heading: {},
      body,
    });
  const renewable = 'invitation' in link && visit.site.mail !== 'none' && link;
  if (renewable && visit.url.searchParams.has('envoi'))
    return draw(200, <Notice kind="success" text={copyWords.renewed[visit.lang]} />);
  return draw(
    door === 'unknown' ? 404 : 410,
    <>
      <Notice
        kind={renewable ? 'info' : 'warning'}
        text={renewable && door === 'expired' ? w.renewable : w[`${door}Text`]}
      />
      {typed !== '' && (
        <section class="panel">
          <h2 class="panel-title">{w.unsaved}</h2>
          <TypedText text={typed} />
        </section>
      )}
      {renewable && <linkRenewal.Form visit={visit} thing={renewable} />}
    </>,
  );
}

/** A page below an expired link offers a new one, as the link's own page does. */
export function unlessExpired(screen: Screen): Screen {
  return async (visit) => {
    const link = await findLetterLink(visit.ctx, visit.params['token'] ?? '');
    return link.door === 'expired' ? closedLinkPage(visit, link) : screen(visit);
  };
}
