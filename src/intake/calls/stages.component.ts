import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Stage } from '#kit/ui/record/stages.tsx';
import { callPageWords } from './messages.ts';
import { keyDate } from './rows.component.tsx';
import type { ListedCall } from './rules.ts';

/** A call's dates. Applications may be examined while it is still open. */
export function callStages(call: ListedCall, undecided: number, lang: Lang): Stage[] {
  const w = inLang(callPageWords, lang);
  const { phase, opensOn } = call;
  const isAhead = phase === 'draft' || phase === 'to_come';
  const filing = phase === 'open' ? 'current' : 'done';
  const settled = isAhead || phase === 'open' ? 'to-come' : 'done';
  const opening: Stage = {
    label: w.opening,
    detail: opensOn && formatPartialDate(opensOn, lang),
    state: isAhead ? 'current' : 'done',
  };
  const deadline = { label: w.filing, detail: keyDate(isAhead ? { ...call, phase: 'open' } : call, lang) };
  if (phase === 'cancelled') return [opening, { ...deadline, state: 'stopped' }];
  return [
    opening,
    { ...deadline, state: isAhead ? 'to-come' : filing },
    {
      label: w.deciding,
      detail: undecided > 0 ? w.undecided(undecided) : null,
      state: undecided > 0 ? 'current' : settled,
    },
  ];
}
