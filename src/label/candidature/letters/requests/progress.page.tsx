import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fold } from '#kit/ui/fold.tsx';
import { mayStillChange } from '../../../model/support-window.rules.ts';
import type { LetterState } from '../letter.rules.ts';
import { supportersOf } from '../supporters/rules.ts';
import { bulkReminder, type Requests } from './forms.page.ts';
import { requestWords } from './messages.ts';
import { isSilent, type TeamLetter } from './rules.ts';

/** How many have answered, and the way to remind the others. */
export function RequestProgress({ visit, requests }: { visit: Visit; requests: Requests }): VNode {
  const w = inLang(requestWords, visit.lang);
  const { candidature, letters, remindable } = requests;
  const inState = (state: LetterState): TeamLetter[] => letters.filter((one) => one.state === state);
  const { count, letterCount } = supportersOf(inState('signed'), false);
  const silent = letters.filter(isSilent).length;
  const counts = [
    w.received(letterCount) + (count < letterCount ? ` ${w.fromOrganisations(count)}` : ''),
    silent > 0 && w.awaited(silent),
    ...(['offered', 'undelivered', 'declined'] as const).map(
      (state) => inState(state).length > 0 && w[state](inState(state).length),
    ),
  ];
  const reminder =
    visit.site.mail === 'none' ? (
      <Fold title={w.addresses} compact>
        <p>{[...new Set(remindable.map((one) => one.email))].join(', ')}</p>
      </Fold>
    ) : (
      <bulkReminder.Form visit={visit} thing={requests} />
    );
  return (
    <div class="panel">
      <h2 class="panel-title">{counts.filter(Boolean).join(' · ')}</h2>
      {remindable.length > 0 && mayStillChange(candidature.state) && reminder}
    </div>
  );
}
