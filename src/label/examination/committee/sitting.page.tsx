import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { EmptyState } from '#kit/ui/empty-state.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { briefingWords } from '../../core/briefing.messages.ts';
import type { SessionCommittee } from '../jury/committee.queries.ts';
import { juryWords } from '../jury/messages.ts';
import { briefingPath } from '../jury/session-slug.rules.ts';
import type { JurySession } from '../jury/sessions.queries.ts';
import { SessionHearings, SessionOrder, SittingPanel } from './agenda.component.tsx';
import { committeeWords } from './messages.ts';
import { unnotedConflicts } from './session.queries.ts';
import {
  agendaForm,
  capital,
  committeeForm,
  conflictNoting,
  newcomersOf,
  sittingOf,
} from './sitting-forms.page.tsx';

interface Props {
  readonly visit: Visit;
  readonly session: JurySession;
  readonly committee: SessionCommittee;
}

/** Who sits: the form that constitutes the committee, then its members, its chair and its quorum. */
export function CommitteePanel(props: Props) {
  const { visit, committee } = props;
  const w = inLang(committeeWords, visit.lang);
  const uninvited = committee.assembly === null ? w.everybody : null;
  const proposed = committee.invited === 'nobody' ? uninvited : w.accepted;
  return (
    <section class="panel stack" aria-labelledby="committee">
      <h2 class="panel-title" id="committee">
        {w.committee}
      </h2>
      <p>
        {committee.organisation.name}
        {proposed && `${visit.lang === 'fr' ? '\u00a0: ' : ': '}${proposed(committee.experts.length)}`}.
      </p>
      {committee.others.length > 0 && (
        <p>
          {w.otherCommittee}
          {committee.others.map((one) => (
            <>
              {' '}
              <a key={one.slug} href={visit.href(`/jury/${props.session.slug}/seance?comite=${one.slug}`)}>
                {one.name}
              </a>
            </>
          ))}
        </p>
      )}
      <Constituted {...props} />
      <committeeForm.Form visit={visit} thing={committee} />
    </section>
  );
}

function Constituted({ visit, committee }: Props) {
  const { lang } = visit;
  const w = inLang(committeeWords, lang);
  const { assembly, president } = committee;
  if (assembly === null) return null;
  const newcomers = newcomersOf(committee);
  return (
    <>
      <dl class="facts">
        <Fact term={w.members}>
          {assembly.members.length} {w.membersUnit}
        </Fact>
        <Fact term={w.president}>{president?.name ?? w.noPresident}</Fact>
        <Fact term={w.quorum}>{capital(assembly.quorum.says[lang])}</Fact>
      </dl>
      {newcomers > 0 && <p>{w.newcomers(newcomers)}</p>}
    </>
  );
}

/** GET /jury/:session/seance?pin-…=2: the committee, the order of its dossiers and why, what became of each. */
export async function showCommitteeSitting(visit: Visit): Promise<Response> {
  const w = inLang(committeeWords, visit.lang);
  const sitting = await sittingOf(visit);
  const { session, dossiers, committee, planned } = sitting;
  const names = new Map(committee?.experts.map((one) => [one.personId, one.name]));
  const nameOf = (personId: string) => names.get(personId) ?? '?';
  const unnoted = unnotedConflicts(dossiers, committee);
  const president = committee?.president?.personId ?? '';
  const withoutChair = dossiers.filter(
    (one) => one.hearing.kind === 'to_come' && one.conflicts.includes(president),
  );
  return page(visit, {
    title: w.title,
    crumbs: [
      { path: '/jury', label: juryWords.sessions[visit.lang] },
      { path: `/jury/${session.slug}`, label: session.title[visit.lang] },
    ],
    headers: { 'cache-control': 'private, no-store' },
    heading: { kicker: session.title[visit.lang], lead: w.lead },
    actions: [{ path: briefingPath(session.slug, 'office'), label: briefingWords.title[visit.lang] }],
    body: (
      <>
        {session.standing === 'rehearsal' && <Notice kind="info" text={w.rehearsal} />}
        {unnoted.length > 0 && (
          <Notice kind="warning" title={w.unnoted(unnoted.length)}>
            <ul>
              {unnoted.map(({ dossier, personId }) => (
                <li key={`${dossier.slug} ${personId}`}>
                  {w.keptOutOf(nameOf(personId), dossier.title[visit.lang])}
                </li>
              ))}
            </ul>
            <conflictNoting.Form visit={visit} thing={null} />
          </Notice>
        )}
        {withoutChair.map((one) => (
          <Notice key={one.slug} kind="warning" text={w.chairKeptOut(one.title[visit.lang])} />
        ))}
        {committee === null ? (
          <EmptyState title={w.noJury} text={w.noJuryHint} />
        ) : (
          <CommitteePanel visit={visit} session={session} committee={committee} />
        )}
        <SittingPanel visit={visit} dossiers={dossiers} />
        {committee?.assembly &&
          (planned.plan.items.length === 0 ? (
            <EmptyState title={w.orderNone} text={w.orderNoneHint} />
          ) : (
            <section class="stack" aria-labelledby="order">
              <SessionOrder visit={visit} planned={planned} nameOf={nameOf} />
              <agendaForm.Form visit={visit} thing={sitting} />
            </section>
          ))}
        {dossiers.length === 0 ? (
          <p>{w.dossiersNone}</p>
        ) : (
          <SessionHearings visit={visit} session={session} dossiers={dossiers} />
        )}
      </>
    ),
  });
}
