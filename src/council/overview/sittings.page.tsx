import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { withMandate } from '#kit/http/with-mandate.ts';
import { page } from '#kit/ui/page.tsx';
import { preparationWords } from '../agenda/messages.ts';
import type { PreparedLine } from '../agenda/queries.ts';
import { listPrepared } from '../agenda/queries.ts';
import { insideOrganisation } from '../assemblies/closed-doors.rules.ts';
import { ownHref, ownPath } from '../assemblies/link.component.ts';
import { assemblyOfOrganisation } from '../assemblies/queries.ts';
import { convocationWords } from '../convocations/messages.ts';
import { Panel } from '../core/panel.component.tsx';
import { convocationPermissions, councilPermissions } from '../core/permissions.ts';
import { sittingTones } from '../desks/head.component.tsx';
import { councilWords } from '../model/messages.ts';
import { sittingStates } from '../model/sitting-state.rules.ts';
import { startRehearsal } from '../rehearsal/start.actions.ts';
import { deskWords } from '../sittings/desk.messages.ts';
import { listSittings, type SittingLine } from '../sittings/list.queries.ts';
import { refusalWords } from '../sittings/refusals.messages.ts';
import { addressOf } from '../sittings/request.page.ts';

/** GET /conseil/seances: every sitting, rehearsals marked as such. */
export const showSittings: Screen = (visit) => {
  const own = visit.viewer.acting?.organisationId;
  return draw(withMandate(visit, (one) => may(one, convocationPermissions, 'sitting.prepare', own)));
};

const rehearsalForm = declareForm({
  load: () => null,
  form: (visit) => ({
    path: ownPath(visit, '/conseil/seances'),
    intro: deskWords.newRehearsalHint[visit.lang],
    button: { label: deskWords.newRehearsal[visit.lang], kind: 'secondary' },
  }),
  act: ({ ctx, viewer }, _thing, { once }) => startRehearsal(ctx, viewer, once),
  refusals: refusalWords,
  next: (slug, { viewer }) =>
    addressOf({ slug }, viewer.acting?.role === 'council_president' ? '/bureau' : '/secretariat'),
  back: () => '/conseil/seances',
});

/** POST /conseil/seances: a fresh rehearsal, then its first page. */
export const postRehearsal: Screen = rehearsalForm.postOn(draw);

async function draw(visit: Visit): Promise<Response> {
  const w = inLang(councilWords, visit.lang);
  const { acting } = visit.viewer;
  const sittings = await listSittings(visit.ctx, insideOrganisation(visit.viewer));
  const rehearsing = sittings.find(
    (one) => one.standing === 'rehearsal' && one.assembly.organisationId === acting?.organisationId,
  );
  return page(visit, {
    title: w.sittings,
    description: w.sittingsLead,
    feed: '/conseil/seances.atom',
    crumbs: [{ path: '/conseil', label: w.council }],
    heading: { lead: w.sittingsLead },
    body: (
      <>
        {acting && (await assemblyOfOrganisation(visit.ctx, acting.organisationId)) && (
          <PreparedList visit={visit} prepared={await listPrepared(visit.ctx, acting.organisationId)} />
        )}
        {sittings.length === 0 ? (
          <div class="empty">
            <h2>{w.none}</h2>
            <p>{w.noneHint}</p>
          </div>
        ) : (
          <ul class="cards">
            {sittings.map((sitting) => (
              <SittingCard key={sitting.slug} visit={visit} sitting={sitting} />
            ))}
          </ul>
        )}
        <SittingFeeds visit={visit} />
        {rehearsing &&
          may(visit.viewer, councilPermissions, 'rehearsal.start', rehearsing.assembly.organisationId) && (
            <rehearsalForm.Form visit={visit} thing={null} />
          )}
      </>
    ),
  });
}

function SittingCard({ visit, sitting }: { visit: Visit; sitting: SittingLine }) {
  const { lang } = visit;
  const w = inLang(councilWords, lang);
  const state = sittingStates.states[sitting.state][lang];
  const date = sitting.standing === 'rehearsal' ? w.noDate : w.unknownDate;
  return (
    <li class="card">
      <p class="card-meta">{kindSaid(sitting, w)}</p>
      <h2 class="card-title">
        <a href={visit.href(addressOf(sitting))}>{sitting.title[lang]}</a>
      </h2>
      <p>
        {sitting.assembly.name}, {sitting.plannedAt ? formatInstant(sitting.plannedAt, lang) : date}
      </p>
      <p>
        <span class="badge" data-tone={sittingTones[sitting.state]}>
          {state}
        </span>{' '}
        {w.itemCount(sitting.items)}
      </p>
    </li>
  );
}

function kindSaid(
  sitting: SittingLine,
  w: { readonly rehearsal: string; readonly realSitting: string; readonly fictitious: string },
): string {
  if (sitting.standing === 'rehearsal') return w.rehearsal;
  return sitting.members === 'fictitious' ? `${w.realSitting}, ${w.fictitious}` : w.realSitting;
}

/** What the secretariat prepares and how to begin another; nothing for anybody else. */
export function PreparedList({ visit, prepared }: { visit: Visit; prepared: readonly PreparedLine[] }) {
  const w = inLang(preparationWords, visit.lang);
  if (!may(visit.viewer, convocationPermissions, 'sitting.prepare')) return null;
  return (
    <Panel id="prepared" title={w.preparing}>
      <p class="muted">{w.preparingHint}</p>
      {prepared.length > 0 && (
        <ul>
          {prepared.map((one) => (
            <li key={one.slug}>
              <a href={visit.href(`/conseil/seances/${one.slug}/preparation`)}>{one.title[visit.lang]}</a>
              {one.plannedAt && `, ${formatInstant(one.plannedAt, visit.lang)}`}
            </li>
          ))}
        </ul>
      )}
      <p>
        <a class="button" href={ownHref(visit, '/conseil/seances/nouvelle')}>
          {w.prepareNew}
        </a>
      </p>
    </Panel>
  );
}

/** Where the sittings can be followed from elsewhere, and the register. */
export function SittingFeeds({ visit }: { visit: Visit }) {
  const w = inLang(convocationWords, visit.lang);
  return (
    <ul class="row">
      <li>
        <a href={visit.href('/conseil/convocations')}>{w.registerTitle}</a>
      </li>
      <li>
        <a href={visit.href('/conseil/seances.ics')} data-turbo="false">
          {w.calendarAll}
        </a>
      </li>
      <li>
        <a href={visit.href('/conseil/seances.atom')} data-turbo="false">
          {w.feed}
        </a>
      </li>
    </ul>
  );
}
