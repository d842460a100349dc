import { inLang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { page } from '#kit/ui/page.tsx';
import { bracketed, capitalised, citation } from '../core/wording.rules.ts';
import { type HoldingNow, openSubstitute } from '../model/assembly.rules.ts';
import { holdsOn, openHolding } from '../model/holding.rules.ts';
import { correctionWords } from './correction.messages.ts';
import { beginningArticles } from './faults.rules.ts';
import { HoldingsTable, MemberName, RehearsalNotice } from './members.component.tsx';
import { begunWords, memberWords } from './messages.ts';
import type { MembersFound } from './queries.ts';
import { mayKeep, membersOf, membersPath, seatOfVisit } from './request.page.ts';
import { substituteEndWords, substituteWords } from './substitutes.messages.ts';

interface SeatSubstituteProps {
  readonly visit: Visit;
  readonly members: MembersFound;
  readonly number: number;
  /** May the reader name and end them? */
  readonly keeps: boolean;
}

/** The substitute of a seat and those it had. Nothing where the law of the assembly knows none and none was ever named. */
export function SeatSubstitute({ visit, members, number, keeps }: SeatSubstituteProps) {
  const w = inLang(substituteWords, visit.lang);
  const { assembly, day, substitutesRule } = members;
  const all = assembly.substitutes.filter((one) => one.number === number);
  const known = substitutesRule.value !== 'none';
  if (!known && all.length === 0) return null;
  const now = all.find((one) => holdsOn(one, day));
  const open = openSubstitute(assembly, number);
  const says = substitutesRule.says[visit.lang];
  const base = `/conseil/membres/${number}/suppleant`;
  return (
    <section class="stack" data-gap="small" aria-labelledby="substitute">
      <h2 id="substitute">{w.substitute}</h2>
      {now ? (
        <p>
          <MemberName visit={visit} members={members} personId={now.personId} />,{' '}
          {w.since(formatPartialDate(now.startsOn, visit.lang))}.
        </p>
      ) : (
        <p>{w.none}</p>
      )}
      <p class="muted">
        <small>
          {capitalised(says)}
          {bracketed(substitutesRule.article, visit.lang)}.
        </small>
      </p>
      {keeps && open && (
        <p>
          <a class="button" data-kind="secondary" href={visit.href(`${base}/fin`)}>
            {w.end}
          </a>
        </p>
      )}
      {keeps && known && !open && openHolding(assembly.holdings, number) !== null && (
        <p>
          <a class="button" data-kind="secondary" href={visit.href(base)}>
            {w.name}
          </a>
        </p>
      )}
      {all.some((one) => one !== now) && <SubstitutesTable visit={visit} members={members} number={number} />}
    </section>
  );
}

function SubstitutesTable({ visit, members, number }: Omit<SeatSubstituteProps, 'keeps'>) {
  const m = inLang(memberWords, visit.lang);
  const w = inLang(substituteWords, visit.lang);
  const rows = members.assembly.substitutes.filter((one) => one.number === number);
  return (
    <DataTable
      id="substitutes"
      caption={w.history}
      dense
      rows={rows}
      columns={[
        {
          head: w.substitute,
          cell: (row) => <MemberName visit={visit} members={members} personId={row.personId} />,
        },
        { head: m.from, cell: (row) => formatPartialDate(row.startsOn, visit.lang) },
        {
          head: m.ends,
          cell: (row) => (row.endsOn === null ? w.stillNamed : formatPartialDate(row.endsOn, visit.lang)),
        },
        {
          head: m.endedBy,
          cell: (row) => (row.endedBy === null ? '–' : substituteEndWords[row.endedBy][visit.lang]),
        },
      ]}
    />
  );
}

/** GET /conseil/membres/:number: who holds this seat, who held it, and, for the secretariat, what can be done with it. */
export const showSeat: Screen = async (visit) => {
  const members = found(await membersOf(visit));
  const { assembly, today } = members;
  const number = seatOfVisit(visit, assembly);
  const w = inLang(memberWords, visit.lang);
  const held = today.sitting.find((one) => one.number === number) ?? null;
  const history = assembly.holdings.filter((one) => one.number === number);
  return page(visit, {
    title: w.seatNumber(number),
    crumbs: [
      { path: '/conseil', label: w.council },
      { path: membersPath, label: w.title },
    ],
    heading: { kicker: assembly.name },
    body: (
      <>
        <RehearsalNotice visit={visit} assembly={assembly} />
        {held === null ? (
          <p class="lead">{w.vacantToday}</p>
        ) : (
          <HolderFacts visit={visit} members={members} held={held} />
        )}
        {mayKeep(visit, assembly) && <SeatActs visit={visit} members={members} number={number} />}
        <SeatSubstitute visit={visit} members={members} number={number} keeps={mayKeep(visit, assembly)} />
        {history.length > 0 && (
          <HoldingsTable
            visit={visit}
            members={members}
            rows={history}
            caption={w.seatHistory}
            linked="plain"
          />
        )}
      </>
    ),
  });
};

type SeatProps = { readonly visit: Visit; readonly members: MembersFound };

function HolderFacts({ visit, members, held }: SeatProps & { held: HoldingNow }) {
  const w = inLang(memberWords, visit.lang);
  const { assembly } = members;
  const law = beginningArticles[held.begunBy];
  const email = members.people.get(held.personId)?.email;
  return (
    <dl class="facts">
      <Fact term={w.member}>
        <MemberName visit={visit} members={members} personId={held.personId} />
      </Fact>
      {members.communes.has(held.personId) && (
        <Fact term={w.commune}>{members.communes.get(held.personId)}</Fact>
      )}
      <Fact term={w.group}>{assembly.groups.find((one) => one.id === held.groupId)?.name}</Fact>
      <Fact term={w.since}>
        {formatPartialDate(held.startsOn, visit.lang)}
        {held.endsOn !== null && <> ({w.endsSoon(formatPartialDate(held.endsOn, visit.lang))})</>}
      </Fact>
      <Fact term={w.beganBy}>
        {begunWords[held.begunBy][visit.lang]} ({citation(law.article, visit.lang)}
        {law.mark === 'I' && <>, {w.inference}</>})
      </Fact>
      {mayKeep(visit, assembly) && (
        <Fact term={w.email}>
          {email ?? (assembly.standing === 'rehearsal' ? w.emailFictitious : w.emailUnknown)}
        </Fact>
      )}
    </dl>
  );
}

function SeatActs({ visit, members, number }: SeatProps & { number: number }) {
  const w = inLang(memberWords, visit.lang);
  const open = openHolding(members.assembly.holdings, number);
  const acts =
    open === null
      ? [['installation', w.install] as const]
      : ([
          ['remplacement', w.replace],
          ['groupe', w.changeGroup],
          ['depart', w.depart],
          ['correction', correctionWords.title[visit.lang]],
        ] as const);
  return (
    <nav aria-label={w.keep}>
      <ul class="row">
        {acts.map(([path, label], rank) => (
          <li key={path}>
            <a
              class="button"
              data-kind={rank === 0 ? undefined : 'secondary'}
              href={visit.href(`${membersPath}/${number}/${path}`)}
            >
              {label}
            </a>
          </li>
        ))}
      </ul>
    </nav>
  );
}
