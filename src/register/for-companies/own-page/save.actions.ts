import { runAction, runForEach } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { FormRefusal } from '#kit/forms/faults.ts';
import { hidden } from '#kit/http/route-line.ts';
import type { StoredLogo } from '#register/actors/logos/rules.ts';
import type { SendFault } from '#register/actors/updates/claims.actions.ts';
import type { PageAnswers } from '#register/actors/updates/page-answers.rules.ts';
import { type CompanyVisit, companyPermissions } from '#register/community/companies/company.rules.ts';
import { chooseFigures, chooseFounders, type FigureChoice, type FounderChoice } from './consent.actions.ts';
import { changeOwnLogo, editOwnPage } from './edit.actions.ts';

/** A part with nothing to save is undefined. */
interface OtherParts {
  readonly logo: StoredLogo | null | undefined;
  readonly founders: FounderChoice | undefined;
  readonly figures: { readonly choices: readonly FigureChoice[]; readonly listed: string[] } | undefined;
}

export type SaveRefusal = Exclude<SendFault['code'], 'ALREADY_DONE'> | 'LIST_CHANGED';

type Saved = Promise<Result<unknown, FormRefusal<SaveRefusal | 'ALREADY_DONE'>>>;
type Step = (visit: CompanyVisit) => Saved;

/** Saves the whole page in one transaction: if one part is refused, none changes. */
export async function saveOwnPage(
  visit: CompanyVisit,
  texts: Submitted<PageAnswers>,
  { logo, founders, figures }: OtherParts,
): Saved {
  const { key } = texts;
  const others: Step[] = [];
  if (logo !== undefined) others.push((own) => changeOwnLogo(own, logo, `${key}/logo`));
  if (founders) others.push((own) => chooseFounders(own, founders));
  let hasChanged = others.length > 0;
  if (figures)
    others.push(async (own) => {
      const done = await chooseFigures(own, figures.choices, figures.listed);
      if (!done.ok && done.refusals.includes('ALREADY_DONE')) return ok(null);
      hasChanged = true;
      return done;
    });
  const claimKey: Step = ({ ctx }) =>
    runAction<null>(ctx, {
      allowed: hidden(companyPermissions, 'company.read'),
      once: key,
      events: [],
      work: async () => ok(null),
    });
  const saveTexts: Step = async (own) => {
    const done = await editOwnPage(own, { ...texts, key: `${key}/texts` });
    const isUnchanged = !done.ok && done.refusals.every((one) => one.code === 'NOTHING_CHANGED');
    return isUnchanged && hasChanged ? ok(null) : done;
  };
  const done = await runForEach(visit.ctx, [claimKey, ...others, saveTexts], (ctx, step) =>
    step({ ...visit, ctx }),
  );
  return done.ok ? done : refuse(...done.refusals.map((one) => one.refusal));
}
