// The company's page as one form: its texts, founders, figures and logo.

import { ok } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { wasRefusedWith } from '#kit/forms/page-forms.tsx';
import { postedForm } from '#kit/forms/uploaded-form.ts';
import type { Visit } from '#kit/http/visit.ts';
import { storeLogo } from '#register/actors/logos/actions.ts';
import { logoRefusals } from '#register/actors/logos/messages.ts';
import { logoLimits } from '#register/actors/logos/rules.ts';
import { publishingRefusals } from '#register/actors/publishing/messages.ts';
import type { PageAnswers } from '#register/actors/updates/page-answers.rules.ts';
import { pageFields } from '#register/actors/updates/page-fields.component.ts';
import type { FigureChoice, FounderChoice } from './consent.actions.ts';
import {
  back,
  type FigureAnswers,
  figureFields,
  founderFields,
  type LogoAnswers,
  loadOwnPage,
  logoFields,
  type OwnPage,
  savedFigures,
  savedFounder,
  textsSpec,
} from './forms.page.ts';
import { ownPageRefusals, ownPageWords as w } from './messages.ts';
import { type SaveRefusal, saveOwnPage } from './save.actions.ts';

interface PageValues {
  readonly texts: PageAnswers;
  readonly founders: FounderChoice;
  readonly figures: FigureAnswers;
  readonly logo: LogoAnswers;
}

function changesFounders(page: OwnPage, { isShown, founder, jobTitle, removed }: FounderChoice): boolean {
  const saved = savedFounder(page);
  if (removed.length > 0 || isShown !== saved.isShown) return true;
  return isShown && (founder !== saved.founder || jobTitle !== saved.jobTitle);
}

/** A preselected « Confidentiel » counts too: it may be stored on a merged profile only, and must outlast a separation. */
function choosesFigures({ visit }: OwnPage, choices: readonly FigureChoice[]): boolean {
  const isChosen = choices.some(({ state }) => state === 'public' || state === 'confidential');
  return visit.company.reader.isManager && isChosen;
}

export const wholePageForm: DeclaredForm<OwnPage> = fieldForm<
  OwnPage,
  SaveRefusal | keyof typeof logoRefusals,
  unknown,
  FormField<PageValues>
>({
  load: async (visit: Visit): Promise<OwnPage> => {
    const page = await loadOwnPage(visit);
    const posted = await postedForm(visit);
    return { ...page, previewed: posted?.text('preview') ? posted : undefined };
  },
  fields: (visit: Visit, page: OwnPage) =>
    ask.group<PageValues>({
      texts: pageFields(page.published.facts, visit.lang, 'company', page.ownSectors),
      ...ask.section(
        w.founders,
        { founders: founderFields(visit, page) },
        { hint: w.foundersLead, kind: 'group', folded: 'always' },
      ),
      ...ask.section(
        w.figures,
        { figures: figureFields(visit, page).askedIf(page.visit.company.reader.isManager) },
        {
          hint: w.figuresLead,
          kind: 'group',
          ...(!wasRefusedWith(visit, 'LIST_CHANGED') && { folded: 'always' as const }),
        },
      ),
      // The file comes last, so that the texts have arrived when it is refused.
      ...ask.section(w.logo, { logo: logoFields(visit, page) }, { kind: 'group' }),
    }),
  form: (visit, page) => {
    const spec = textsSpec(visit, page);
    return {
      ...spec,
      saved: {
        texts: spec.saved,
        founders: savedFounder(page),
        figures: { choices: savedFigures(page), lists: null, others: null, listed: '' },
      },
    };
  },
  revise: ({ previewed }) => (previewed ? { form: previewed, isRedrawn: true } : null),
  act: async (_, page, sent) => {
    const { texts, founders, figures, logo } = sent.values;
    const stored = logo.files
      ? await storeLogo(page.visit.ctx, logo.files)
      : ok(logo.remove ? null : undefined);
    if (!stored.ok) return stored;
    const { choices, listed } = figures;
    return saveOwnPage(
      page.visit,
      { ...sent, values: texts },
      {
        logo: stored.value,
        founders: changesFounders(page, founders) ? founders : undefined,
        figures: choosesFigures(page, choices) ? { choices, listed: listed.split(' ') } : undefined,
      },
    );
  },
  refusals: { ...publishingRefusals, ...logoRefusals, ...ownPageRefusals },
  files: logoLimits,
  takesPlainPost: true,
  back,
});
