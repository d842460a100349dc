import {
  type Cohort,
  type CohortMember,
  championsPermissions,
  cohortMessage,
  picturePath,
} from '#champions/public.ts';
import { placeKey, storeCohortMessage } from '#champions/writes.ts';
import { type Repeated, runAction } from '#journal/action.ts';
import { addressIn, inLang, type Said } from '#kit/base/i18n.ts';
import { exampleId } from '#kit/base/ids.ts';
import { translatedMail } from '#kit/base/mail-text.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { those } from '#kit/http/route-line.ts';
import { addMessages } from '#people/writes.ts';
import { companiesById, companyAddressees, type ListedCompany } from '#register/public.ts';
import { cohortHolder, holderPath } from './addresses.rules.ts';
import { championWords } from './champion.messages.ts';

export interface NewChampion {
  readonly cohort: Cohort;
  readonly actorId: string;
  readonly slug: string;
  /** When it entered the cohort. */
  readonly at: Date;
}

/** An older place that is signed late, as after an upgrade, is no news. */
const newsMs = 7 * 86_400_000;

/** They select fictitious companies, whose contacts must get no mail at the example's first start. */
const exampleRules = exampleId('champions/rules');

async function addresseesOf(tx: Tx, company: ListedCompany): Promise<string[]> {
  const all = await companyAddressees({ db: tx, territory: company.territory }, [company.id], 'general');
  return (all.get(company.id) ?? []).map((one) => one.email);
}

/** Sends each company its badge and its first credential in a cohort. */
export async function mailChampions(
  tx: Tx,
  champions: readonly NewChampion[],
  publicUrl: string,
  now: Date,
): Promise<void> {
  for (const { cohort, actorId, slug, at } of champions) {
    if (now.getTime() - at.getTime() > newsMs || cohort.ruleSetId === exampleRules) continue;
    await mailChampion(tx, { cohort, actorId, slug }, publicUrl, now);
  }
}

async function mailChampion(
  tx: Tx,
  { cohort, actorId, slug }: Omit<NewChampion, 'at'>,
  publicUrl: string,
  now: Date,
): Promise<void> {
  const [company] = await companiesById({ db: tx }, [actorId]);
  if (!company) return;
  const { owner, title } = cohort;
  const message = await cohortMessage({ db: tx }, cohort);
  const mail = translatedMail((lang) => {
    const w = inLang(championWords, lang);
    const url = publicUrl + addressIn(lang, holderPath(cohortHolder(cohort.slug, slug)));
    const names = [owner.name, company.name, title[lang]] as const;
    const picture = publicUrl + addressIn(lang, picturePath(cohort, slug));
    const texts = [
      ...(message ? [message[lang]] : []),
      w.selected(...names),
      `${w.picture}\n${picture}`,
      `${w.credential}\n${url}`,
      `${w.badge}\n${url}/badge.svg`,
    ];
    return { subject: w.subject(...names), body: texts.join('\n\n') };
  });
  const role = owner.kind === 'territory' ? 'territory_lead' : 'programme_office';
  const from = { role, organisationId: owner.id } as const;
  await addMessages(
    tx,
    (await addresseesOf(tx, company)).map((recipient) => ({
      ...mail,
      recipient,
      companyId: company.id,
      announces: [placeKey(cohort, actorId)],
      from,
      at: now,
    })),
  );
}

interface BadgeMail {
  readonly members: readonly CohortMember[];
  readonly message: Said | null;
}

/** Sends the same mail on request, as to a company that had no contact. The caller checks that the cohort is the team's own. */
export function sendBadges(
  ctx: Ctx,
  cohort: Cohort,
  publicUrl: string,
  { values: { members, message }, key }: Submitted<BadgeMail>,
): Promise<Result<null, Repeated>> {
  return runAction<null, never>(ctx, {
    allowed: those(championsPermissions, 'champions.territory'),
    once: key,
    events: {
      event: 'cohort.badges_sent',
      subject: `champions/cohort/${cohort.id}`,
      data: { count: members.length },
    },
    work: async (tx) => {
      await storeCohortMessage(tx, cohort, message);
      for (const { actorId, slug } of members)
        await mailChampion(tx, { cohort, actorId, slug }, publicUrl, ctx.now());
      return ok(null);
    },
  });
}
