import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fold } from '#kit/ui/fold.tsx';
import { mayStillChange } from '../../model/support-window.rules.ts';
import { bulkReminder, type Requests } from './forms.page.ts';
import { requestWords } from './messages.ts';
import { isAwaited } from './rules.ts';

/** How many have answered, and the way to remind the others. */
export function RequestProgress({ visit, requests }: { visit: Visit; requests: Requests }): VNode {
  const w = inLang(requestWords, visit.lang);
  const { candidature, letters, remindable } = requests;
  const awaited = letters.filter(isAwaited).length;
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
      <h2 class="panel-title">
        {w.received(letters.filter((one) => one.state === 'signed').length)}
        {awaited > 0 && ` · ${w.awaited(awaited)}`}
      </h2>
      {remindable.length > 0 && mayStillChange(candidature.state) && reminder}
    </div>
  );
}
