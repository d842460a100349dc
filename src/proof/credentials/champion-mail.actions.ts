import type { Cohort } from '#champions/public.ts';
import { addressIn, inLang } from '#kit/base/i18n.ts';
import { exampleId } from '#kit/base/ids.ts';
import { translatedMail } from '#kit/base/mail-text.ts';
import type { Tx } from '#kit/db/database.ts';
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
    const [company] = await companiesById({ db: tx }, [actorId]);
    if (!company) continue;
    const { owner, title } = cohort;
    const mail = translatedMail((lang) => {
      const w = inLang(championWords, lang);
      const url = publicUrl + addressIn(lang, holderPath(cohortHolder(cohort.slug, slug)));
      const names = [owner.name, company.name, title[lang]] as const;
      const texts = [w.selected(...names), `${w.credential}\n${url}`, `${w.badge}\n${url}/badge.svg`];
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
        from,
        at: now,
      })),
    );
  }
}
