// What the team can decide about two profiles: merge them, record a purchase, keep them apart or postpone.
import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { mailConditions } from '#kit/forms/mailed.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { hasTwoSirens, type PairVerdict, pairVerdicts } from '../model/pair.rules.ts';
import { newcomersField } from './access.component.ts';
import { mergeAccessWords } from './access.messages.ts';
import { readMergeNewcomers } from './access.queries.ts';
import type { MergeNewcomer } from './access.rules.ts';
import { type AccessAnswers, accessAnswers } from './access.rules.ts';
import { decidePair, mergeActors, type SettleAccess } from './actions.ts';
import { doublesPath } from './list.page.tsx';
import { mergeActWords, mergeRefusals, purchaseWords } from './merge.messages.ts';
import { type PairTold, tellPair } from './pairs.queries.ts';
import { recordPurchase } from './purchase.actions.ts';

export function slugsOf({ params }: Visit): readonly [string, string] {
  return [params['a'] ?? '', params['b'] ?? ''];
}

function pathOf(visit: Visit): string {
  return `${doublesPath}/${slugsOf(visit).join('/')}`;
}

/** The pair's slugs, this one first; null if it is neither. */
function startingWith(visit: Visit, slug: string): readonly [string, string] | null {
  const [a, b] = slugsOf(visit);
  if (slug === a) return [a, b];
  return slug === b ? [b, a] : null;
}

interface Seen {
  /** The hash of both profiles as the page showed them. */
  readonly read: string;
}

interface MergeSeen extends Seen {
  /** The profiles have two SIRENs, so the form asks whether they are one company. */
  readonly asksSirens: boolean;
  readonly newcomers: readonly MergeNewcomer[];
}

export type AccessAsSent = (visit: Visit, answers: AccessAnswers) => SettleAccess;
export type MergeForm = DeclaredForm<MergeSeen>;

/** Each button names the profile to keep. */
export const mergeFormWith = (accessAsSent: AccessAsSent): MergeForm =>
  fieldForm({
    load: async (visit): Promise<MergeSeen> => {
      const [a, b] = (await tellPair(visit.ctx, slugsOf(visit)))?.sides ?? [];
      return {
        read: await hiddenField(visit, 'read'),
        asksSirens: Boolean(a && b && hasTwoSirens(a.profile.actor, b.profile.actor)),
        newcomers: await readMergeNewcomers(visit.ctx, slugsOf(visit)),
      };
    },
    fields: ({ lang }, { asksSirens, newcomers }) => ({
      access: newcomersField(newcomers, lang),
      keep: ask.hidden(),
      sameCompany: ask
        .tick(purchaseWords.sameCompany, { hint: purchaseWords.sameCompanyHint })
        .askedIf(asksSirens),
    }),
    mails: (_, { newcomers }) =>
      newcomers.some(({ role, to }) => role && to.people.length > 0)
        ? { to: mergeAccessWords.managers, when: mailConditions.accessGiven }
        : null,
    form: (visit, { read, newcomers }) => ({
      values: { access: newcomers.map((one) => one.proposed) },
      path: `${pathOf(visit)}/fusion`,
      hidden: { read },
      intro: mergeActWords.mergeHint[visit.lang],
      button: [],
    }),
    act: async (
      visit,
      { read, newcomers },
      { values: { keep, access, sameCompany: isSameCompany }, once },
    ) => {
      const slugs = startingWith(visit, keep);
      if (!slugs) return refuse('KEEP_MISSING' as const);
      const [survivor, absorbed] = slugs;
      const merge = { survivor, absorbed, isSameCompany, read, once };
      const done = await mergeActors(
        visit.ctx,
        visit.viewer,
        merge,
        accessAsSent(visit, accessAnswers(newcomers, access)),
      );
      return done.ok ? ok(`/acteurs/${survivor}?de=${absorbed}`) : done;
    },
    refusals: mergeRefusals,
    next: (path: string) => path,
    back: pathOf,
  });

/** Each button names the buyer. */
export const purchaseForm: DeclaredForm<Seen> = fieldForm({
  load: async (visit): Promise<Seen> => ({ read: await hiddenField(visit, 'read') }),
  fields: { buyer: ask.hidden(), since: ask.date(purchaseWords.since, { past: true }).optional() },
  form: (visit, { read }) => ({
    path: `${pathOf(visit)}/decision`,
    hidden: { read, verdict: 'purchase' },
    intro: purchaseWords.hint[visit.lang],
    button: [],
  }),
  act: async (visit, { read }, { values, once }) => {
    const slugs = startingWith(visit, values.buyer);
    if (!slugs) return refuse('BUYER_MISSING' as const);
    const [buyer, bought] = slugs;
    const done = await recordPurchase(visit.ctx, visit.viewer, {
      buyer,
      bought,
      since: values.since,
      read,
      once,
    });
    return done.ok ? ok(`/acteurs/${bought}/liens`) : done;
  },
  refusals: mergeRefusals,
  next: (path: string) => path,
  back: pathOf,
});

interface VerdictSeen extends Seen {
  readonly verdict: PairVerdict | undefined;
}

/** Marks the pair as two organisations, postpones it, or undoes either. */
export const verdictForm: DeclaredForm<VerdictSeen> = fieldForm({
  load: async (visit): Promise<VerdictSeen> => {
    const verdict = await hiddenField(visit, 'verdict');
    return { read: await hiddenField(visit, 'read'), verdict: pairVerdicts.find((one) => one === verdict) };
  },
  form: (visit, { read, verdict = 'open' }) => {
    const w = inLang(mergeActWords, visit.lang);
    const label = { apart: w.sayApart, later: w.sayLater, open: w.sayOpen }[verdict];
    return {
      path: `${pathOf(visit)}/decision`,
      hidden: { read, verdict },
      intro: verdict === 'apart' && w.sayApartHint,
      button: { label, kind: verdict === 'apart' ? 'secondary' : 'quiet' },
    };
  },
  act: async (visit, { read, verdict }, { once }) => {
    if (verdict === undefined) return refuse('VERDICT_UNKNOWN' as const);
    const [a, b] = slugsOf(visit);
    return decidePair(visit.ctx, visit.viewer, { a, b, verdict, read, once });
  },
  refusals: mergeRefusals,
  back: pathOf,
});

interface PairFormsProps {
  readonly visit: Visit;
  readonly pair: PairTold;
  readonly mergeForm: MergeForm;
  readonly newcomers: readonly MergeNewcomer[];
  /** About a merge. */
  readonly warnings: readonly string[];
}

/** With two SIRENs, the purchase comes first. With the same SIREN, there is none. */
export function PairForms({ visit, pair, warnings, mergeForm, newcomers }: PairFormsProps): VNode {
  const { read, sides, verdict } = pair;
  const [w, words] = [inLang(mergeActWords, visit.lang), inLang(purchaseWords, visit.lang)];
  const [a, b] = [sides[0].profile.actor, sides[1].profile.actor];
  const asksSirens = hasTwoSirens(a, b);
  const button = (name: string, value: string, label: string) =>
    ({ name, value, label, kind: 'secondary' }) as const;
  const keep = (pair.proposed === b.slug ? [b, a] : [a, b]).map((one) =>
    button('keep', one.slug, w.mergeKeeping(one.name)),
  );
  const buyers = [
    button('buyer', a.slug, words.bought(a.name, b.name)),
    button('buyer', b.slug, words.bought(b.name, a.name)),
  ];
  return (
    <section class="stack" aria-labelledby="decide">
      <h2 id="decide">{w.decideTitle}</h2>
      {asksSirens && <Notice kind="warning" text={words.twoSirens} />}
      {asksSirens && <purchaseForm.Form visit={visit} thing={{ read }} button={buyers} />}
      {warnings.map((text) => (
        <Notice key={text} kind="warning" text={text} />
      ))}
      <mergeForm.Form visit={visit} thing={{ read, asksSirens, newcomers }} button={keep} />
      {(a.siren === null || b.siren === null) && (
        <purchaseForm.Form visit={visit} thing={{ read }} button={buyers} folded={words.title} />
      )}
      {verdict !== 'apart' && <verdictForm.Form visit={visit} thing={{ read, verdict: 'apart' }} />}
      <verdictForm.Form visit={visit} thing={{ read, verdict: verdict === 'open' ? 'later' : 'open' }} />
    </section>
  );
}
