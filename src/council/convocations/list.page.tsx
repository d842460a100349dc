import { inLang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import type { Screen } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fingerprint } from '#kit/ui/fingerprint.tsx';
import { page } from '#kit/ui/page.tsx';
import { listConvocations } from '../agenda/queries.ts';
import { addressOf } from '../sittings/request.page.ts';
import { cancellationWords, convocationWords } from './messages.ts';

/** GET /conseil/convocations: the register of convocations (L2121-10 CGCT), the last one first. */
export const showConvocations: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(convocationWords, lang);
  const lines = await listConvocations(visit.ctx);
  return page(visit, {
    title: w.registerTitle,
    description: w.registerLead,
    crumbs: [{ path: '/conseil/seances', label: w.sittings }],
    heading: { lead: w.registerLead },
    body: (
      <>
        {lines.length === 0 ? (
          <div class="empty">
            <h2>{w.registerNone}</h2>
            <p>{w.registerNoneHint}</p>
          </div>
        ) : (
          <DataTable
            id="register"
            caption={w.registerTitle}
            rows={lines}
            columns={[
              { head: w.number, cell: (line) => line.number },
              {
                head: w.sittingOn,
                cell: (line) => (
                  <>
                    <a href={visit.href(addressOf(line))}>{line.title[lang]}</a>, {line.assembly}
                    {line.standing === 'fictitious' && ` (${w.fictitious})`},{' '}
                    {formatInstant(line.plannedAt, lang)}
                    {line.cancelledAt !== null && (
                      <>
                        {' '}
                        <span class="badge" data-tone="error">
                          {cancellationWords.registered[lang](formatInstant(line.cancelledAt, lang))}
                        </span>
                      </>
                    )}
                  </>
                ),
              },
              {
                head: w.sentOn,
                cell: (line) => (
                  <>
                    {formatInstant(line.sentAt, lang)}, {w[line.notice].toLowerCase()}
                  </>
                ),
              },
              { head: w.clearDays, cell: (line) => w.daysOf(line.clearDays, line.requiredDays) },
              { head: w.members, cell: (line) => line.members },
              {
                head: w.fingerprint,
                cell: (line) => <Fingerprint lang={visit.lang} sha256={line.agendaSha256} />,
              },
            ]}
          />
        )}
      </>
    ),
  });
};
