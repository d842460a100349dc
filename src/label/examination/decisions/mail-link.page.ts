import { addressIn } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { awaitedMail, type MailPlace, severalAwaitedMail } from './mail.messages.ts';
import type { SignerNotice } from './next-signer.actions.ts';

/** Where a message sends its reader: the team’s own page on the decision, unless another is given. */
export function decisionPlace(
  { site }: Visit,
  { slug, title }: Candidature,
  path = `/candidatures/${slug}/decision`,
): MailPlace {
  return { title, link: { fr: site.publicUrl + path, en: site.publicUrl + addressIn('en', path) } };
}

/** The mail for the next step of the chain, about one decision or about a selection. */
export function signerNotice(visit: Visit, first: Candidature, count = 1): SignerNotice {
  const mail =
    count === 1
      ? awaitedMail(decisionPlace(visit, first, `/decisions/${first.slug}`))
      : severalAwaitedMail(decisionPlace(visit, first, '/decisions').link);
  return { mail, sentTo: new Set() };
}
