import { newId } from '#kit/base/ids.ts';
import { readCompanySettings } from '#register/community/companies/settings.queries.ts';
import { lockMemberships, storeMemberships } from '#register/community/memberships/actions.ts';
import { memberText } from '#register/community/memberships/member-mail.rules.ts';
import { priceOf } from '#register/community/memberships/offer.rules.ts';
import { readMemberships } from '#register/community/memberships/queries.ts';
import { additions } from '#register/community/memberships/rules.ts';
import type { Writer } from '#register/team-table/table/change.actions.ts';
import { replyWords } from './messages.ts';
import type { Submission } from './queries.ts';

interface Accepted {
  readonly submission: Submission;
  readonly actor: { readonly id: string } | null;
}

/** Adds the memberships that accepted requests ask for, under the decision's id. Answers, by request, what its reply says of it. */
export async function enrolMembers(
  writer: Writer,
  accepted: readonly Accepted[],
  decisionId: string,
): Promise<Map<string, string>> {
  const wanted = accepted.flatMap(({ submission, actor }) => {
    const { membership, company, name, email } = submission;
    if (!membership || !actor) return [];
    const member = { actorId: actor.id, organisation: submission.actor?.name ?? company, name, email };
    return {
      submission,
      row: { ...member, year: membership.year, ...priceOf(membership.rate), paid: false },
    };
  });
  const texts = new Map<string, string>();
  if (wanted.length === 0) return texts;
  await lockMemberships(writer.db, writer);
  const { paymentUrl, paymentDetails } = await readCompanySettings(writer);
  const all = await readMemberships(writer);
  const before = all.length;
  for (const { submission, row } of wanted) {
    const added = additions(all, [row], () => newId(writer.at));
    all.push(...added);
    const news = {
      company: row.organisation,
      territory: writer.acting.organisationName,
      membership: { ...row, payments: [], receivedCents: 0n, partPaidCents: null },
      paymentUrl,
      paymentDetails,
    };
    const { id, lang } = submission;
    texts.set(id, added.length > 0 ? memberText(news, lang) : replyWords.alreadyMember[lang](row.year));
  }
  await storeMemberships(writer.db, writer, all.slice(before), decisionId, { isAnnounced: true });
  return texts;
}
