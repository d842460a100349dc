// What the company's people agree to show. It is theirs to decide, so it never waits for the team.

import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Tx } from '#kit/db/database.ts';
import { hidden } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { holdValues } from '#register/actors/actors/values.queries.ts';
import { storeWithdrawals } from '#register/actors/company-facts/facts.actions.ts';
import type { OwnFigureGroup } from '#register/actors/figures/data/choices.rules.ts';
import {
  keptBeside,
  noteLaterPublication,
  takeOverAnswers,
} from '#register/actors/publishing/answers.actions.ts';
import { endChoices, storeChoices } from '#register/actors/publishing/choices.actions.ts';
import { type Author, withdrawFigures } from '#register/actors/publishing/copies.actions.ts';
import { hideFigures, publishFigures } from '#register/actors/publishing/figures.actions.ts';
import { storedFigures } from '#register/actors/publishing/queries.ts';
import { canBeHidden, canBePublished, type StoredFigure } from '#register/actors/publishing/rules.ts';
import { type CompanyVisit, companyPermissions } from '#register/community/companies/company.rules.ts';
import { upsertContacts } from '#register/community/contacts/actions.ts';
import type { FigureState } from './rules.ts';

export interface FounderChoice {
  readonly isShown: boolean;
  readonly founder: string | null;
  readonly jobTitle: string | null;
  /** The contacts that a manager takes off the page. */
  readonly removed: readonly { readonly id: string }[];
}

/** Nobody but a person themself can put their name on the page. */
export function chooseFounders(
  { ctx, company }: CompanyVisit,
  { isShown, founder, jobTitle, removed }: FounderChoice,
): Promise<Result<null, never>> {
  const { email } = company.reader;
  const own = sql`actor_id = any(${company.ids}::uuid[]) and deleted_at is null`;
  return runAction<null>(ctx, {
    allowed: hidden(companyPermissions, 'company.read'),
    once: null,
    events: { event: 'company.founders_chosen', subject: 'register/contacts' },
    work: async (tx) => {
      await holdValues(tx);
      await sql`update register.contact set founder_name = null
        where ${own} and (email = ${email} or id = any(${removed.map((one) => one.id)}::uuid[]))`.execute(tx);
      if (!isShown) return ok(null);
      const contact = { actorId: company.id, email, name: founder, jobTitle, phone: null };
      await upsertContacts({ db: tx, territory: ctx.territory, at: ctx.now(), data: ctx.data }, [contact]);
      await sql`update register.contact set name = ${founder}, founder_name = ${founder}, job_title = ${jobTitle}
        where id = (select id from register.contact where ${own} and email = ${email}
          order by actor_id = ${company.id} desc limit 1)`.execute(tx);
      return ok(null);
    },
  });
}

export interface FigureChoice {
  readonly group: OwnFigureGroup;
  readonly state: FigureState | null;
}

async function withdraw(tx: Tx, figures: readonly StoredFigure[], author: Author): Promise<void> {
  const factIds = figures.filter((one) => one.code === null).map((one) => one.id);
  const figureIds = figures.filter((one) => one.code !== null).map((one) => one.id);
  await storeWithdrawals(tx, factIds, author.mandateId, author.at);
  await withdrawFigures(tx, figureIds, author);
}

/** `listed` has the ids of the figures that the page showed. If another would be published, nothing is saved. */
export function chooseFigures(
  { ctx, viewer, company }: CompanyVisit,
  choices: readonly FigureChoice[],
  listed: readonly string[],
): Promise<Result<null, 'ALREADY_DONE' | 'LIST_CHANGED'>> {
  const author = { mandateId: found(viewer.acting).id, at: ctx.now() };
  return runAction<null, 'ALREADY_DONE' | 'LIST_CHANGED'>(ctx, {
    allowed: hidden(companyPermissions, 'company.manage'),
    once: null,
    // The journal is public: it does not say who hides figures.
    events: { event: 'company.figures_chosen', subject: 'register/figure-visibility' },
    work: async (tx) => {
      await holdValues(tx);
      const stored = await storedFigures({ db: tx }, [company.id]);
      const made = choices.filter(({ state }) => state === 'public' || state === 'confidential');
      const chosen = (state: FigureState): StoredFigure[] =>
        stored.filter((one) => made.some((choice) => choice.group === one.group && choice.state === state));
      const shown = new Set(listed);
      const toHide = chosen('confidential').filter(canBeHidden);
      const toPublish = chosen('public').filter((one) => canBePublished(one, 'company'));
      if (toPublish.some((one) => !shown.has(one.id))) return refuse('LIST_CHANGED');
      const released = chosen('public').filter((one) => one.stands && one.declared);
      await hideFigures(
        tx,
        toHide.map((figure) => ({ figure, side: 'company' })),
        author,
      );
      await withdraw(tx, await keptBeside(tx, toPublish, stored), author);
      await publishFigures(tx, toPublish, 'company', author);
      await endChoices(tx, 'company', released);
      const taken = await takeOverAnswers(tx, chosen('confidential'), author);
      const opened = made.filter(({ state }) => state === 'public').map(({ group }) => group);
      const noted = await noteLaterPublication(tx, company.id, opened);
      const groups = made.flatMap(({ group, state }) =>
        company.ids.map(
          (profileId) =>
            ({ profileId, side: 'company', subject: group, isPublic: state === 'public' }) as const,
        ),
      );
      const changed = await storeChoices(tx, groups);
      const count = changed + toHide.length + toPublish.length + released.length + taken + noted;
      return count > 0 ? ok(null) : refuse('ALREADY_DONE');
    },
  });
}
