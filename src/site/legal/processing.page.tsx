import type { VNode } from 'preact';
import type { Purpose } from '#kit/context/purposes.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import type { Visit } from '#kit/http/visit.ts';
import { plainSaid } from '../core/fields.component.ts';
import type { LegalSettings, PurposeChoice } from '../core/legal.rules.ts';
import { siteRefusals } from '../core/refusals.messages.ts';
import { saveLegalSetting } from './actions.ts';
import { MissingFacts } from './contact.component.tsx';
import { formFrame } from './form-frame.component.tsx';
import { proposedBasisName } from './processing.component.tsx';
import { basisNames, processingWords as w } from './processing.messages.ts';
import { purposeWords } from './purposes.messages.ts';
import { pursuedPurposes, readLegal } from './queries.ts';
import { legalPaths, proposedBasis } from './rules.ts';

type Choices = Record<string, PurposeChoice>;

const noChoice: PurposeChoice = { basis: null, recipients: null, period: null };

function choiceFields({ ctx, lang }: Visit, legal: LegalSettings): FormField<Choices> {
  const sections = pursuedPurposes(ctx).flatMap((purpose) => {
    const hint = w.proposal[lang](proposedBasisName(purpose, legal, lang));
    const fields = ask.group<PurposeChoice>({
      basis: ask.choice(w.basis, basisNames, { hint }).named(`${purpose}Basis`).optional(),
      recipients: plainSaid(w.otherRecipients, { max: 500 }).named(`${purpose}Recipients`).optional(),
      period: plainSaid(w.ownPeriod, { hint: w.ownPeriodHint, max: 500 })
        .named(`${purpose}Period`)
        .optional()
        // Nobody can delete the journal's entries.
        .askedIf(purpose !== 'journal'),
    });
    const { title, aim } = purposeWords[purpose];
    return Object.entries(ask.section(title, { [purpose]: fields }, { folded: 'always', hint: aim }));
  });
  return ask.group<Choices>(Object.fromEntries(sections));
}

function choicesOf({ ctx }: Visit, choose: (purpose: Purpose) => PurposeChoice): Choices {
  return Object.fromEntries(pursuedPurposes(ctx).map((purpose) => [purpose, choose(purpose)]));
}

function Links({ visit }: { readonly visit: Visit }): VNode {
  return (
    <p class="row">
      {['pdf', 'docx'].map((format) => (
        <a
          key={format}
          class="button"
          data-kind="secondary"
          href={visit.href(`${legalPaths.processing}.${format}`)}
          download
        >
          {w.download[visit.lang](format.toUpperCase())}
        </a>
      ))}
      <a href={visit.href('/donnees-personnelles/conservation')}>{w.editPeriods[visit.lang]}</a>
    </p>
  );
}

export const processingForm: ActScreens = fieldScreens({
  load: ({ ctx }) => readLegal(ctx),
  fields: (visit: Visit, legal: LegalSettings) => ({
    choices: choiceFields(visit, legal),
    acceptsProposed: ask.tick(w.acceptsProposed).askedIf(Boolean(legal.contacts)),
    isPublished: ask.tick(w.isPublished, { hint: w.isPublishedHint }),
  }),
  page: (visit, legal) => ({
    ...formFrame(visit, 'processing'),
    lead: w.lead[visit.lang],
    before: (
      <>
        <MissingFacts visit={visit} legal={legal} />
        <Links visit={visit} />
      </>
    ),
    saved: {
      choices: choicesOf(visit, (purpose) => legal.processing?.choices[purpose] ?? noChoice),
      isPublished: legal.processing?.isPublished ?? true,
    },
  }),
  act: (visit, legal, { values: { choices, acceptsProposed, isPublished } }) => {
    const sent = choicesOf(visit, (purpose) => {
      const choice = choices[purpose] ?? noChoice;
      return acceptsProposed ? { ...choice, basis: choice.basis ?? proposedBasis(purpose, legal) } : choice;
    });
    // The choices for an area that is off are not on the form, and are kept.
    return saveLegalSetting(visit.ctx, 'processing', {
      isPublished,
      choices: { ...legal.processing?.choices, ...sent },
    });
  },
  refusals: siteRefusals,
  next: () => legalPaths.processing,
});
