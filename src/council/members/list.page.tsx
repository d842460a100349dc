import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import type { List } from '#kit/lists/list.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { ownHref } from '../assemblies/link.component.ts';
import { memberPermissions } from '../core/permissions.ts';
import { RuleSaid } from '../law/rule.component.tsx';
import type { HoldingNow } from '../model/assembly.rules.ts';
import { HoldingsTable, RehearsalNotice, seatHref } from './members.component.tsx';
import { membersList } from './members-list.page.tsx';
import { memberWords } from './messages.ts';
import { precedenceWords } from './precedence.messages.ts';
import type { MembersFound } from './queries.ts';
import { mayKeep, membersOf, membersPath } from './request.page.ts';

/** Members in office, vacant seats and quorum on the day of the answer. */
export function MembersFigures({ visit, members }: { visit: Visit; members: MembersFound }) {
  const w = inLang(memberWords, visit.lang);
  const { assembly, today, day } = members;
  return (
    <ul class="figures">
      <li class="figure">
        <p class="figure-label">{w.inOffice}</p>
        <p class="figure-value">
          <span class="figure-number">{today.inOffice}</span>{' '}
          <span class="figure-unit">{w.ofSeats(assembly.seats)}</span>
        </p>
        <p class="figure-perimeter">{w.onDay(formatPartialDate(day, visit.lang))}</p>
      </li>
      <li class="figure">
        <p class="figure-label">{w.vacantSeats}</p>
        <p class="figure-value">
          <span class="figure-number">{today.vacant.length}</span>{' '}
          <span class="figure-unit">{w.vacantUnit(today.vacant.length)}</span>
        </p>
        <p class="figure-perimeter">{w.vacantEffect}</p>
      </li>
      <li class="figure">
        <p class="figure-label">{w.quorum}</p>
        <p class="figure-value">
          {today.quorum === null ? (
            <span class="figure-number unknown">{w.quorumNone}</span>
          ) : (
            <>
              <span class="figure-number">{today.quorum.required}</span>{' '}
              <span class="figure-unit">{w.quorumUnit}</span>
            </>
          )}
        </p>
        <p class="figure-perimeter">
          <RuleSaid visit={visit} rule={members.quorumRule} />
        </p>
      </li>
    </ul>
  );
}

/** The seats nobody holds today, with who is expected; the secretariat installs somebody from here. */
export function VacantSeats({
  visit,
  members,
  keeps,
}: {
  visit: Visit;
  members: MembersFound;
  keeps: boolean;
}) {
  const w = inLang(memberWords, visit.lang);
  const { assembly, today, day } = members;
  const expected = (number: number) =>
    assembly.holdings.find((one) => one.number === number && one.startsOn > day)?.startsOn;
  return (
    <section class="stack" aria-labelledby="vacant">
      <h2 id="vacant">{w.vacantSeats}</h2>
      {today.vacant.length === 0 ? (
        <p class="muted">{w.vacantNone}</p>
      ) : (
        <ul class={keeps ? 'stack' : 'tags'} data-gap="small">
          {today.vacant.map((number) => {
            const from = expected(number);
            return (
              <li key={number} class="row">
                <a href={seatHref(visit, members, number)}>{w.seatNumber(number)}</a>
                {from && <small>{w.toCome(formatPartialDate(from, visit.lang))}</small>}
                {keeps && !from && (
                  <a
                    class="button"
                    data-kind="quiet"
                    href={visit.href(`/conseil/membres/${number}/installation`)}
                    aria-label={w.installIn(number)}
                  >
                    {w.install}
                  </a>
                )}
              </li>
            );
          })}
        </ul>
      )}
    </section>
  );
}

/** GET /conseil/membres?q=&assemblee=: who sits, who sat, the vacant seats and what they do to the quorum. */
export const showMembers: Screen = async (visit) => {
  const members = await membersOf(visit);
  const w = inLang(memberWords, visit.lang);
  if (members === null) {
    if (visit.url.searchParams.has('assemblee')) throw new Stop('NOT_FOUND');
    return noAssembly(visit);
  }
  const { assembly } = members;
  return page(visit, {
    title: w.title,
    description: w.lead(assembly.name),
    crumbs: [{ path: '/conseil', label: w.council }],
    heading: {
      kicker: assembly.name,
      lead: w.lead(assembly.name),
      details: mayKeep(visit, assembly) && <Keeping visit={visit} members={members} />,
    },
    body: (
      <>
        <OwnToCreate visit={visit} members={members} />
        <RehearsalNotice visit={visit} assembly={assembly} />
        <MembersFigures visit={visit} members={members} />
        <section class="stack">
          <h2 id="sitting">{w.sitting}</h2>
          {await listView(visit, membersList(visit, members), { isSection: true })}
        </section>
        <VacantSeats visit={visit} members={members} keeps={mayKeep(visit, assembly)} />
        <Past visit={visit} members={members} />
      </>
    ),
  });
};

/** The list of that page, for its exports and its mail form. */
export async function loadMembersList(visit: Visit): Promise<List<HoldingNow>> {
  return membersList(visit, found(await membersOf(visit)));
}

type Props = { readonly visit: Visit; readonly members: MembersFound };

/** For a secretariat whose organisation has no assembly yet, and which reads another one's meanwhile. */
function OwnToCreate({ visit, members }: Props) {
  const { acting } = visit.viewer;
  if (!acting || !may(visit.viewer, memberPermissions, 'assembly.create')) return null;
  const asked = visit.url.searchParams.has('assemblee');
  if (asked || members.assembly.organisationId === acting.organisationId) return null;
  const w = inLang(memberWords, visit.lang);
  return (
    <Notice kind="info" text={w.notYours(members.assembly.name, acting.organisationName)}>
      <p>
        <a class="button" href={ownHref(visit, '/conseil/assemblee')}>
          {w.createAssembly}
        </a>
      </p>
    </Notice>
  );
}

function Keeping({ visit, members }: Props) {
  const w = inLang(memberWords, visit.lang);
  return (
    <div class="page-actions">
      {members.assembly.standing === 'real' && (
        <a class="button" href={visit.href(`${membersPath}/import`)}>
          {w.importMembers}
        </a>
      )}
      {members.assembly.standing === 'real' && (
        <a class="button" data-kind="secondary" href={visit.href(`${membersPath}/renouvellement`)}>
          {memberWords.renew[visit.lang]}
        </a>
      )}
      <a class="button" data-kind="secondary" href={visit.href('/conseil/groupes/nouveau')}>
        {w.createGroup}
      </a>
      <a class="button" data-kind="secondary" href={visit.href('/conseil/vice-presidents')}>
        {precedenceWords.title[visit.lang]}
      </a>
      <a class="button" data-kind="secondary" href={visit.href('/conseil/noms')}>
        {w.correctNames}
      </a>
    </div>
  );
}

function Past({ visit, members }: Props) {
  const w = inLang(memberWords, visit.lang);
  const { assembly, day } = members;
  const ended = assembly.holdings.filter((one) => one.endsOn !== null && one.endsOn <= day);
  const latest = (a: HoldingNow, b: HoldingNow) => (b.endsOn ?? '').localeCompare(a.endsOn ?? '');
  return (
    <section class="stack" aria-labelledby="past">
      <h2 id="past">{w.history}</h2>
      {ended.length === 0 ? (
        <p class="muted">{w.historyNone}</p>
      ) : (
        <HoldingsTable
          visit={visit}
          members={members}
          rows={ended.sort(latest)}
          caption={w.historyCaption}
          linked="linked"
        />
      )}
    </section>
  );
}

function noAssembly(visit: Visit): Response {
  const w = inLang(memberWords, visit.lang);
  return page(visit, {
    title: w.title,
    crumbs: [{ path: '/conseil', label: w.council }],
    heading: {},
    body: (
      <div class="empty">
        <h2>{w.noAssembly}</h2>
        <p>{w.noAssemblyHint}</p>
        {may(visit.viewer, memberPermissions, 'assembly.create') && (
          <p>
            <a class="button" href={ownHref(visit, '/conseil/assemblee')}>
              {w.createAssembly}
            </a>
          </p>
        )}
      </div>
    ),
  });
}
