// Tells delegates, applicants and visitors of a change, in the transaction that makes it.
import { addressIn } from '#kit/base/i18n.ts';
import { translatedMail } from '#kit/base/mail-text.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { addMessages, authorAddress } from '#people/writes.ts';
import { missionPath } from '../core/access.rules.ts';
import {
  delegatesOf,
  keysOf,
  type Mission,
  mayStillRun,
  organiserName,
  standOf,
} from '../core/model.rules.ts';
import { tripLine } from '../core/trip.messages.ts';
import { delegationWords } from './delegation.messages.ts';
import { memberNews, type News, newsSubject, newsWords, planNews } from './news.messages.ts';
import { findMission } from './queries.ts';
import { type Recipient, readAudience, readRecipients } from './recipients.queries.ts';

/** Whoever makes the change, if they asked to tell those whom it concerns. */
export type Teller = ActionContext | null;

function readerIn(tx: Tx, { ctx }: ActionContext): Ctx {
  return { ...ctx, db: readOnly(tx) };
}

interface Audience {
  readonly recipients: readonly Recipient[];
  /** The slugs of the companies whose visitors are told. Null for all. */
  readonly companies: readonly string[] | null;
}

async function tell(
  tx: Tx,
  { ctx, viewer, publicUrl }: ActionContext,
  mission: Mission,
  news: News,
  { recipients, companies }: Audience,
): Promise<void> {
  if (publicUrl === null || companies?.length === 0) return;
  const subject = newsSubject(mission, news);
  const isCancelled = news.kinds.includes('cancelled');
  const stands = new Map(delegatesOf(mission).map((one) => [one.key, standOf(mission, one)]));
  const [organiser, replyTo] = [organiserName(mission), await authorAddress(tx)];
  await addMessages(
    tx,
    recipients.map(({ key, name, email, keeperId, companyId, isFunder }) => ({
      ...translatedMail((lang) => {
        const stand = stands.get(key);
        const heading = [
          tripLine(mission, lang),
          companies === null && newsWords[isFunder ? 'award' : 'company'][lang](name),
          isCancelled ? newsWords.cancelled[lang] : stand && delegationWords.stand[lang](stand),
        ];
        const url = publicUrl + addressIn(lang, missionPath(mission));
        const signature = organiser && delegationWords.organisedBy[lang](organiser);
        const body = [heading.filter(Boolean).join('\n'), news.text(name, lang), url, signature]
          .filter(Boolean)
          .join('\n\n');
        return { subject: subject[lang], body };
      }),
      recipient: email,
      ...(companyId && { companyId }),
      // Nobody may read another organisation's contacts among their own messages.
      ...(keeperId !== viewer.acting?.organisationId && {
        from: 'site' as const,
        ...(replyTo && { replyTo }),
      }),
      at: ctx.now(),
    })),
  );
  const except = new Set(recipients.map((one) => one.email));
  const meetings = { mission: mission.slug, companies, except, publicUrl, subject, text: news.text };
  await ctx.data.find((one) => one.tellMeetings)?.tellMeetings?.(tx, ctx, meetings);
}

/** Everybody, unless the mission is over. */
export async function tellOfState(tx: Tx, teller: Teller, mission: Mission, news: News): Promise<void> {
  if (!teller || !mayStillRun(mission, teller.today)) return;
  const recipients = await readAudience(readerIn(tx, teller), mission, teller.viewer);
  await tell(tx, teller, mission, news, { recipients, companies: null });
}

type Finish = () => Promise<void>;

const nothingToTell: Finish = async () => {};

/** Call it before a change of name, place or dates, and call its answer afterwards. `slug` is the mission that then stands. */
export async function watchPlan(
  tx: Tx,
  teller: Teller,
  before: Mission | null,
  slug: string,
): Promise<Finish> {
  if (!teller || !before) return nothingToTell;
  const reader = readerIn(tx, teller);
  const recipients = await readAudience(reader, before, teller.viewer);
  return async () => {
    const after = await findMission(reader, slug);
    const news = after && planNews(before, after);
    if (news && [before, after].some((one) => mayStillRun(one, teller.today)))
      await tell(tx, teller, after, news, { recipients, companies: null });
  };
}

/** Each member's key. One that the page no longer shows keeps the slug that joined. */
function memberKeys(mission: Mission): string[] {
  const unlisted = mission.turns.flatMap((one) => (one.turn % 2 === 1 && !one.goes ? one.actor : []));
  return [...delegatesOf(mission).map((one) => one.key), ...unlisted];
}

function memberChanges(before: Mission, after: Mission): Record<'joined' | 'left' | 'stand', string[]> {
  const earlier = new Set(memberKeys(before));
  const staying = delegatesOf(after).filter((one) => keysOf(after, one).some((key) => earlier.has(key)));
  const kept = new Set([...memberKeys(after), ...staying.flatMap((one) => keysOf(after, one))]);
  return {
    joined: delegatesOf(after).flatMap((one) => (staying.some(({ key }) => key === one.key) ? [] : one.key)),
    left: [...earlier].filter((key) => !kept.has(key)),
    stand: staying.flatMap((one) => (standOf(before, one) === standOf(after, one) ? [] : one.key)),
  };
}

/** The same for a change of members or of stands. With `visitorsOnly`, the companies get another mail that says it. */
export async function watchDelegation(
  tx: Tx,
  teller: Teller,
  slug: string | null,
  { visitorsOnly = false } = {},
): Promise<Finish> {
  const before = teller && slug ? await findMission(readerIn(tx, teller), slug) : null;
  if (!teller || !before || !mayStillRun(before, teller.today)) return nothingToTell;
  const reader = readerIn(tx, teller);
  const recipientsOf = async (mission: Mission): Promise<Recipient[]> =>
    visitorsOnly ? [] : readRecipients(reader, mission);
  const former = await recipientsOf(before);
  return async () => {
    const after = await findMission(reader, before.slug);
    if (!after) return;
    const [changes, present] = [memberChanges(before, after), await recipientsOf(after)];
    for (const kind of ['left', 'joined', 'stand'] as const) {
      const companies = changes[kind];
      const recipients = (kind === 'left' ? former : present).filter((one) => companies.includes(one.key));
      await tell(tx, teller, after, memberNews(kind), { recipients, companies });
    }
  };
}
