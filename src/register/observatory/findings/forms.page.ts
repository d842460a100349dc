// The forms of /acteurs/constats.
import type { Lang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { keepFindings, moveFinding, publishWeakness, removeFinding, saveTitle } from './actions.ts';
import { findingsPath, type KeptFinding } from './kept.rules.ts';
import { findingRefusals, findingWords as w } from './messages.ts';
import { type Finding, inBoth, isWeakness } from './model/finding.rules.ts';
import { proposedFindings } from './proposals.queries.ts';
import { checkedFindings } from './queries.ts';
import { titleFaults, titleOf } from './title.rules.ts';

export interface TeamFindings {
  readonly proposals: readonly Finding[];
  readonly kept: readonly KeptFinding[];
  /** The finding that a form is about. To keep several, their keys are separated by spaces. */
  readonly key: string;
}

export async function loadFindings(visit: Visit): Promise<TeamFindings> {
  const { ctx } = visit;
  found(ctx.territory);
  const key = await hiddenField(visit, 'finding');
  return { proposals: await proposedFindings(ctx), kept: await checkedFindings(ctx), key };
}

const shared = { load: loadFindings, refusals: findingRefusals, back: (): string => findingsPath };

function publishable({ proposals }: TeamFindings, key: string): Finding | undefined {
  return proposals.find((one) => one.key === key && one.isPublishable);
}

export const keepForm: DeclaredForm<TeamFindings> = fieldForm({
  ...shared,
  form: ({ lang }, { key }) => ({
    path: findingsPath,
    hidden: { act: 'keep', finding: key },
    button: { label: w.keep[lang], kind: 'secondary' },
  }),
  act: async ({ ctx }, all, sent) => {
    const keys = all.key.split(' ', 3);
    const chosen = keys.flatMap((key) => publishable(all, key) ?? []);
    return chosen.length < keys.length ? refuse('FINDING_GONE') : keepFindings(ctx, chosen, sent.key);
  },
});

const ways = ['up', 'down', 'remove', 'publish', 'unpublish', 'seen'] as const;

/** The page gives the buttons that apply. */
export const arrangeForm: DeclaredForm<TeamFindings> = fieldForm({
  ...shared,
  fields: {
    way: ask
      .hidden()
      .parse((way) => ways.find((one) => one === way), 'REQUIRED')
      .askedIf(false),
  },
  form: (_, { key }) => ({ path: findingsPath, hidden: { act: 'arrange', finding: key }, button: [] }),
  act: async ({ ctx }, { kept, key }, sent) => {
    const { way } = sent.values;
    if (!kept.some((one) => one.key === key)) return refuse('ALREADY_DONE');
    if (way === 'remove') return removeFinding(ctx, key, sent.key);
    if (way === 'seen') {
      const { finding, title } = kept.find((one) => one.key === key) ?? {};
      return finding && !title ? saveTitle(ctx, finding, null, sent.key) : refuse('FINDING_GONE');
    }
    if (way === 'publish' || way === 'unpublish')
      return kept.some((one) => one.key === key && one.finding && isWeakness(one.finding))
        ? publishWeakness(ctx, key, way === 'publish', sent.key)
        : refuse('FINDING_GONE');
    const shown = kept.filter((one) => !one.withdrawal).map((one) => one.key);
    const neighbour = shown.includes(key) && shown[shown.indexOf(key) + (way === 'up' ? -1 : 1)];
    return neighbour ? moveFinding(ctx, key, neighbour, sent.key) : refuse('ALREADY_DONE');
  },
});

function titleField(lang: Lang): FormField<string> {
  return ask.long(w[lang], { max: 300, lines: 3 }).or('');
}

export const titleForm: DeclaredForm<TeamFindings> = fieldForm({
  ...shared,
  fields: { fr: titleField('fr'), en: titleField('en') },
  form: ({ lang }, { kept, key }) => {
    const { finding, title } = kept.find((one) => one.key === key) ?? {};
    const figures = Object.entries(finding?.values ?? {}).map(([name, value]) =>
      w.figure[lang](name, value[lang]),
    );
    return {
      path: findingsPath,
      hidden: { act: 'title', finding: key },
      intro: w.titleHint[lang](figures.join(', ')),
      saved: inBoth((each) => title?.sentence[each] ?? ''),
      button: w.save[lang],
    };
  },
  act: async ({ ctx }, all, sent) => {
    const proposal = publishable(all, all.key);
    if (!proposal) return refuse('FINDING_GONE');
    const faults = titleFaults(proposal, sent.values);
    if (faults.length > 0) return refuse(...faults);
    return saveTitle(ctx, proposal, titleOf(proposal, sent.values), sent.key);
  },
});
