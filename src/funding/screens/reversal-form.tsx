import { actScreens } from '#kit/http/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import { reverseEntry } from '../actions/reverse-entry.ts';
import { envelopeFormWords } from '../envelope-form-words.ts';
import { entryQuestions } from '../parts/entry-questions.ts';
import { EntryTable } from '../parts/entry-table.tsx';
import { fundingCrumb } from '../parts/funding-page.tsx';
import { findApplication } from '../queries/read-applications.ts';
import { findEntry } from '../queries/read-entries.ts';
import { fundingRefusals } from '../refusal-words.ts';
import { irreversible } from '../rules/entry.ts';
import { handOf } from '../rules/hand.ts';
import { entryPath } from '../rules/paths.ts';
import { stopIfInterested } from '../rules/rights.ts';
import { kindNames } from '../words.ts';

/** /financements/ecritures/:id/contrepassation */
export const reversalForm = actScreens({
  refusals: fundingRefusals,
  load: async (visit) => {
    const entry = found(await findEntry(visit.ctx, visit.params['id']));
    const award = await findApplication(handOf(visit), entry.awardId ?? '');
    if (award) stopIfInterested(handOf(visit), award);
    return entry;
  },
  page: (visit, entry) => {
    const { lang } = visit;
    const { day, act } = entryQuestions(lang);
    const why = irreversible(entry);
    return {
      title: envelopeFormWords.reverse[lang],
      lead: envelopeFormWords.reverseLead[lang],
      crumbs: [fundingCrumb(lang), { path: entryPath(entry.id), label: kindNames[entry.kind][lang] }],
      before: <EntryTable visit={visit} entries={[entry]} />,
      closed: why && fundingRefusals[why][lang],
      values: { day: handOf(visit).today },
      questions: [day, act],
    };
  },
  act: (visit, entry, sent) => reverseEntry(handOf(visit), entry, sent),
});
