import { Corrections } from '#evidence/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import type { Screen } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { deliberationPermissions } from '../core/permissions.ts';
import { DeliberationCard } from '../deliberations/card.component.tsx';
import { deliberationWords } from '../deliberations/messages.ts';
import { listDeliberations } from '../deliberations/queries.ts';
import { deliberationScdl } from '../deliberations/scdl/mapping.rules.ts';
import { ScdlRefusals } from '../exports/files.component.tsx';
import { withdrawnDeliberations } from '../past-votes/withdrawal.queries.ts';

/** GET /conseil/deliberations: everything decided, and for each what keeps it out of the SCDL file. */
export const showDeliberations: Screen = async (visit) => {
  const w = inLang(deliberationWords, visit.lang);
  const all = await listDeliberations(visit.ctx);
  const { council } = visit.ctx;
  const withdrawn = council ? await withdrawnDeliberations(visit.ctx, 'organisation', council.id) : [];
  const listed = all.map((deliberation) => ({
    deliberation,
    scdl: deliberationScdl(deliberation, visit.site.publicUrl),
  }));
  const exported = listed.some(
    ({ deliberation, scdl }) => scdl.row !== null && deliberation.standing !== 'rehearsal',
  );
  return page(visit, {
    title: w.deliberations,
    description: w.listLead,
    crumbs: [{ path: '/conseil', label: w.council }],
    heading: { lead: w.listLead },
    body: (
      <>
        {all.length === 0 && (
          <div class="empty">
            <h2>{w.none}</h2>
            <p>{w.noneHint}</p>
          </div>
        )}
        <ul class="columns">
          {listed.map(({ deliberation, scdl }) => (
            <li key={deliberation.id} class="stack" data-gap="small">
              <DeliberationCard visit={visit} deliberation={deliberation} level={2} />
              {scdl.row === null && (
                <details>
                  <summary>{w.whyNoRow(scdl.refusals.length)}</summary>
                  <ScdlRefusals visit={visit} scdl={scdl} />
                </details>
              )}
            </li>
          ))}
        </ul>
        <Corrections
          visit={visit}
          corrections={withdrawn.map((one) => one.withdrawal)}
          mayEdit={mayWithAny(visit.viewer, deliberationPermissions, 'deliberation.complete', council?.id)}
          caption="withdrawals"
        />
        <section aria-labelledby="data">
          <h2 id="data">{w.data}</h2>
          {!exported && <p>{w.csvEmpty}</p>}
          <ul>
            <li>
              <a href={visit.href('/conseil/deliberations.csv')}>{w.csvFile}</a>
            </li>
            <li>
              <a href={visit.href('/conseil/deliberations-repetition.csv')}>{w.csvRehearsal}</a>
            </li>
            <li>
              <a href={visit.href('/conseil/deliberations.json')}>{w.jsonHasAll}</a>
            </li>
          </ul>
        </section>
      </>
    ),
  });
};
