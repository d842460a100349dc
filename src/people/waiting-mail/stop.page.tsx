import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { ifMailed } from '#kit/forms/mail-outcome.ts';
import type { Visit } from '#kit/http/visit.ts';
import { ownMailPath } from '#kit/lists/list.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { stopMailing } from './actions.ts';
import { listWaitingMailings } from './mailings.queries.ts';
import { stopWords } from './messages.ts';

export const stopForm: DeclaredForm<string> = fieldForm({
  load: (visit) => hiddenField(visit, 'mailing'),
  form: ({ lang }, key) => ({
    path: ownMailPath,
    hidden: { act: 'stop', mailing: key },
    button: { label: stopWords.stop[lang], kind: 'danger' },
  }),
  act: ({ ctx, viewer }, key) => stopMailing(ctx, viewer, key),
  refusals: {},
  next: (ids: string[]) => `${ownMailPath}?arretes=${ids.length}`,
  back: () => ownMailPath,
});

/** The reader's mailings that have not all left, each with its button. */
export async function waitingMailings(visit: Visit): Promise<VNode> {
  const w = inLang(stopWords, visit.lang);
  const stopped = visit.url.searchParams.get('arretes') ?? '';
  return (
    <>
      {/^\d{1,6}$/.test(stopped) && (
        <Notice kind="info" role="status" text={stopped === '0' ? w.tooLate : w.stopped(Number(stopped))} />
      )}
      <DataTable
        caption={ifMailed(visit, w.caption, w.heldCaption)}
        note={w.note}
        rows={await listWaitingMailings(visit.ctx, visit.viewer)}
        columns={[
          { head: w.subject, text: true, cell: (one) => one.subject },
          { head: w.written, cell: (one) => formatInstant(one.writtenAt, visit.lang) },
          { head: w.waiting, num: true, cell: (one) => one.count },
          {
            head: w.action,
            cell: (one) => <stopForm.Form visit={visit} thing={one.key} about={one.subject} />,
          },
        ]}
      />
    </>
  );
}
