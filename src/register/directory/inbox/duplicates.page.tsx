import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { ok } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readValues } from '#kit/fields/submitted.ts';
import type { FormContent } from '#kit/forms/form-spec.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { actorFieldNames } from '#register/actors/actors/fields.messages.ts';
import { profilesNow, profilesPrint } from '#register/actors/actors/lookup.queries.ts';
import { newcomersField, withNewcomers } from '#register/actors/duplicates/access.component.ts';
import { readMergeNewcomers } from '#register/actors/duplicates/access.queries.ts';
import { accessAnswers } from '#register/actors/duplicates/access.rules.ts';
import { decidePair, mergeActors } from '#register/actors/duplicates/actions.ts';
import { doublesPath } from '#register/actors/duplicates/list.page.tsx';
import { mergeRefusals, purchaseWords } from '#register/actors/duplicates/merge.messages.ts';
import { certaintyNames, mergeWords } from '#register/actors/duplicates/messages.ts';
import { shownText } from '#register/actors/duplicates/pair.page.tsx';
import { keyBearersMax } from '#register/actors/duplicates/pair-index.rules.ts';
import {
  actorsMax,
  type ListedPair,
  listDuplicates,
  pairPrint,
  tellPair,
} from '#register/actors/duplicates/pairs.queries.ts';
import { recordPurchase } from '#register/actors/duplicates/purchase.actions.ts';
import { DuplicateReasons } from '#register/actors/duplicates/reasons.component.tsx';
import { hidingWarnings } from '#register/actors/duplicates/stricter.page.ts';
import { withdrawLink } from '#register/actors/links/links.actions.ts';
import { isStandingLink } from '#register/actors/links/links.queries.ts';
import { byProposedSurvivor, hasTwoSirens } from '#register/actors/model/pair.rules.ts';
import { duesWarnings } from '#register/community/memberships/merges.page.ts';
import { separateCompanies } from '#register/community/separation/actions.ts';
import { accessAsSent } from '#register/for-companies/access/merge.page.ts';
import { inboxWords } from './messages.ts';
import { type Confirmation, type Origin, unlessRepeated } from './origin.page.ts';
import { type Sides, sirensField, sirensQuestions } from './two-sirens.page.ts';

/** What tells two organisations apart at a glance. Their own page compares everything. */
const comparedFields = [
  'name',
  'other_names',
  'kind',
  'siren',
  'commune',
  'website',
  'summary_fr',
  'summary_en',
  'active_from',
  'active_until',
] as const;

/** `linkId` is the link that a purchase added. */
type Receipt =
  { readonly absorbed: string } | { readonly a: string; readonly b: string; readonly linkId?: string | null };

/** The proposed one is kept, unless the team chooses the other. */
function keptFirst({ a, b }: ListedPair, chosen?: string): Sides {
  const keepsB = chosen ? chosen === b.slug : byProposedSurvivor(a, b) > 0;
  return keepsB ? [b, a] : [a, b];
}

function confirmationOf([kept, other]: Sides, lang: Lang): Confirmation {
  const w = inLang(inboxWords, lang);
  return hasTwoSirens(kept, other)
    ? { question: w.answerQuestion(kept.name, other.name), button: w.saveAnswer }
    : { question: w.mergeQuestion(kept.name, other.name), text: w.mergeResult(kept.name), button: w.merge };
}

async function printOf({ ctx }: Visit, slugs: readonly string[]): Promise<string> {
  const profiles = await profilesNow(ctx, slugs);
  return profilesPrint(
    ctx.db,
    slugs.flatMap((slug) => profiles.get(slug)?.id ?? []),
  );
}

function pairQuestions(visit: Visit, pairs: readonly ListedPair[]): Promise<FormContent> {
  const sides = pairs.map((pair) => keptFirst(pair));
  const slugs = pairs.map(({ a, b }) => [a.slug, b.slug]);
  return withNewcomers(visit, slugs, sirensQuestions(sides, visit.lang));
}

async function countManagersTold({ ctx }: Visit, pairs: readonly ListedPair[]): Promise<number> {
  const told = new Set<string>();
  for (const { a, b } of pairs)
    for (const { role, to } of await readMergeNewcomers(ctx, [a.slug, b.slug]))
      for (const one of to.people) if (role && one.role === 'company_manager') told.add(one.email);
  return told.size;
}

export const duplicates: Origin<ListedPair, Receipt> = {
  id: 'doublons',
  refusals: mergeRefusals,
  count: async (ctx) => (await listDuplicates(ctx)).byVerdict.open.length,
  rows: async (ctx) => {
    const { open, later, apart } = (await listDuplicates(ctx)).byVerdict;
    return [...open, ...later, ...apart];
  },
  item: ({ a, b, certainty, saidAt }, lang) => ({
    id: `${a.slug}.${b.slug}`,
    name: mergeWords.pairNamed[lang](a.name, b.name),
    subject: certaintyNames[certainty][lang],
    from: inboxWords.duplicateSearch[lang],
    day: saidAt ? civilDay(saidAt) : null,
    isAside: saidAt !== undefined,
  }),
  version: ({ a, b }) => pairPrint([a, b]),
  status: async ({ ctx, lang }) => {
    const w = inLang(mergeWords, lang);
    const { actors } = await listDuplicates(ctx);
    const count = (value: number): string => formatNumber(value, lang);
    if (actors > actorsMax)
      return <Notice kind="warning" text={w.tooMany(count(actors), count(actorsMax))} />;
    return (
      <details>
        <summary>{w.limitsTitle}</summary>
        <p>{w.emptyWhy(count(actors))}</p>
        <p>{w.limits}</p>
        <p>{w.commonNames(count(keyBearersMax))}</p>
      </details>
    );
  },
  show: async (visit, pair) => {
    const { ctx, lang, href } = visit;
    const [kept, other] = keptFirst(pair);
    const sides = (await tellPair(ctx, [kept.slug, other.slug]))?.sides ?? [];
    const lines = comparedFields.flatMap((field) => {
      const [held, proposed] = sides.map(({ told }) =>
        shownText(
          told.find((one) => one.field === field),
          visit,
        ),
      );
      return held || proposed ? [{ label: actorFieldNames[field][lang], held, proposed }] : [];
    });
    return {
      slug: kept.slug,
      effect: hasTwoSirens(kept, other)
        ? purchaseWords.effect[lang]
        : inboxWords.mergeEffect[lang](kept.name, other.name),
      confirmation: confirmationOf([kept, other], lang),
      warnings: await mergeWarnings(visit, [[kept.slug, other.slug]]),
      heads: [kept.name, other.name],
      lines,
      facts: [[mergeWords.why[lang], <DuplicateReasons key="why" visit={visit} reasons={pair.reasons} />]],
      link: (
        <p>
          <a href={href(`${doublesPath}/${pair.a.slug}/${pair.b.slug}`)}>{inboxWords.compare[lang]}</a>
        </p>
      ),
    };
  },
  ask: (visit, pair) => pairQuestions(visit, [pair]),
  countMailed: countManagersTold,
  options: async (visit, pairs) => ({
    ...(await pairQuestions(visit, pairs)),
    warnings: await mergeWarnings(
      visit,
      pairs.map(({ a, b }) => [a.slug, b.slug]),
    ),
  }),
  amend: async (visit, pair) => {
    const { lang } = visit;
    if (hasTwoSirens(pair.a, pair.b)) return null;
    const sides = keptFirst(pair);
    const isNamesake = pair.a.name === pair.b.name;
    const choices = sides.map(({ slug, name }) => ({
      value: slug,
      label: isNamesake ? `${name} (${slug})` : name,
    }));
    return withNewcomers(visit, [[pair.a.slug, pair.b.slug]], {
      questions: [{ kind: 'radio', name: 'keep', label: inboxWords.keep[lang], choices }],
      values: { keep: sides[0].slug },
    });
  },
  accept: async (visit, [pair], { form, amended, once }) => {
    const { ctx, viewer, lang } = visit;
    const sides = keptFirst(pair, amended?.text('keep'));
    const posted = { form, lang, today: civilDay(ctx.now()) };
    const answer = hasTwoSirens(...sides) ? await readValues(sirensField(sides, lang), posted) : ok(null);
    if (!answer.ok) return answer;
    const [{ slug: first }, { slug: second }] = answer.value?.sides ?? sides;
    const read = await printOf(visit, [first, second]);
    if (answer.value?.is === 'purchase') {
      const done = await recordPurchase(ctx, viewer, {
        buyer: first,
        bought: second,
        since: null,
        read,
        once,
      });
      return done.ok ? ok({ receipt: { a: first, b: second, linkId: done.value.linkId } }) : done;
    }
    const isSameCompany = answer.value !== null;
    const newcomers = await readMergeNewcomers(ctx, [first, second]);
    const access = await readValues(newcomersField(newcomers, lang), posted);
    if (!access.ok) return access;
    const merge = { survivor: first, absorbed: second, isSameCompany, read, once };
    const done = await mergeActors(
      ctx,
      viewer,
      merge,
      accessAsSent(visit, accessAnswers(newcomers, access.value)),
    );
    return done.ok ? ok({ receipt: { absorbed: second } }) : done;
  },
  refuse: async (visit, [pair], { once }) => {
    const [a, b] = [pair.a.slug, pair.b.slug];
    const read = await printOf(visit, [a, b]);
    const done = await decidePair(visit.ctx, visit.viewer, { a, b, verdict: 'apart', read, once });
    return done.ok ? ok({ receipt: { a, b } }) : done;
  },
  undo: async (visit, receipt, once) => {
    const { ctx, viewer } = visit;
    if ('absorbed' in receipt)
      return unlessRepeated(await separateCompanies(ctx, viewer, { slug: receipt.absorbed, once }));
    const { a, b, linkId } = receipt;
    if (linkId && (await isStandingLink(ctx.db, linkId, b)))
      await withdrawLink(ctx, viewer, { slug: b, linkId });
    const read = await printOf(visit, [a, b]);
    return unlessRepeated(await decidePair(ctx, viewer, { a, b, verdict: 'open', read, once }));
  },
};

async function mergeWarnings(visit: Visit, pairs: readonly (readonly string[])[]): Promise<string[]> {
  return [...(await duesWarnings(visit, pairs)), ...(await hidingWarnings(visit, pairs))];
}
