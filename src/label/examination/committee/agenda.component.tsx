import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { stateNames } from '../../core/messages.ts';
import type { CommitteeDossier } from '../jury/committee.queries.ts';
import type { JurySession } from '../jury/sessions.queries.ts';
import { committeeRefusals, committeeWords, hearingSaid, hearingTones } from './messages.ts';
import type { PlannedSession } from './session.queries.ts';
import type { PlannedItem } from './session-order.rules.ts';

interface SessionHearingsProps {
  readonly visit: Visit;
  readonly session: JurySession;
  readonly dossiers: readonly CommitteeDossier[];
}

/** Every dossier of the session: where it stands, what the committee made of it, its advice. */
export function SessionHearings({ visit, session, dossiers }: SessionHearingsProps) {
  const { lang } = visit;
  const w = inLang(committeeWords, lang);
  return (
    <DataTable
      caption={w.dossiers}
      id="dossiers"
      rows={dossiers}
      columns={[
        { head: w.dossier, cell: (one) => one.title[lang] },
        { head: w.standing, cell: (one) => stateNames[one.state][lang] },
        {
          head: w.hearing,
          cell: (one) => (
            <span class="badge" data-tone={hearingTones[one.hearing.kind]}>
              {hearingSaid(one.hearing)[lang]}
            </span>
          ),
        },
        {
          head: w.advice,
          cell: (one) =>
            one.hearing.kind === 'not_on_agenda' ? (
              w.noAdvice
            ) : (
              <a href={visit.href(`/jury/${session.slug}/avis/${one.slug}`)}>
                {one.state === 'in_committee' ? w.writeAdvice : w.readAdvice}
                <span class="visually-hidden">{w.on(one.title[lang])}</span>
              </a>
            ),
        },
      ]}
    />
  );
}

/** The last sitting that these dossiers are on, and the way to its secretariat, which acts under a mandate of its own. */
export function SittingPanel({ visit, dossiers }: Omit<SessionHearingsProps, 'session'>) {
  const { lang } = visit;
  const w = inLang(committeeWords, lang);
  const sitting = dossiers
    .flatMap((one) => one.agenda?.sitting ?? [])
    .toSorted((a, b) => b.draftedAt.getTime() - a.draftedAt.getTime())[0];
  if (!sitting) return null;
  const mandate = visit.viewer.mandates.find(
    (one) => one.organisationId === sitting.organisationId && one.role === 'council_secretariat',
  );
  const base = `/conseil/seances/${sitting.slug}`;
  const drafted = sitting.state === 'drafted';
  const next = drafted
    ? { to: `${base}/preparation`, label: w.toConvocation }
    : sitting.state === 'closed'
      ? { to: `${base}/proces-verbal`, label: w.toMinutes }
      : { to: `${base}/secretariat`, label: w.toSecretariat };
  return (
    <section class="panel stack" aria-labelledby="sitting">
      <h2 class="panel-title" id="sitting">
        {w.sitting}
      </h2>
      <dl class="facts">
        <Fact term={w.day}>{sitting.plannedAt && formatInstant(sitting.plannedAt, lang)}</Fact>
      </dl>
      {drafted && <p>{w.preparing}</p>}
      <p>
        {w.asSecretariat} {sitting.state === 'closed' && w.minutesHold}
      </p>
      {mandate ? (
        <p>
          <a class="button" href={visit.href(next.to)}>
            {next.label}
          </a>
        </p>
      ) : (
        <p>{w.otherSecretariat}</p>
      )}
    </section>
  );
}

interface OrderProps {
  readonly visit: Visit;
  readonly planned: PlannedSession;
  /** The names of those who sit, by person. */
  readonly nameOf: (personId: string) => string;
}

/** The dossiers in the order that moves members the least, and why. */
export function SessionOrder(props: OrderProps): VNode {
  const w = inLang(committeeWords, props.visit.lang);
  const { order, items } = props.planned.plan;
  return (
    <>
      <h2 id="order">{w.order}</h2>
      {items.length > 1 && (
        <p>
          {w.why(order.changes, order.alphabetical)} {order.method === 'exact' ? w.exact : w.searched}
        </p>
      )}
      {isOtherOrder(props.planned) && <p>{w.otherOrder}</p>}
      <ol class="agenda">
        {items.map((item) => (
          <OrderLine key={item.slug} {...props} item={item} />
        ))}
      </ol>
    </>
  );
}

/** The secretariat may have moved items since, or the office imposed positions. */
function isOtherOrder({ plan, toPlace }: PlannedSession): boolean {
  const ranks = plan.items.map(({ slug }) => {
    const agenda = toPlace.find((one) => one.slug === slug)?.agenda;
    return agenda?.sitting.state === 'drafted' ? agenda.rank : null;
  });
  const known = ranks.filter((rank) => rank !== null);
  return known.some((rank, index) => index > 0 && rank < (known[index - 1] ?? 0));
}

function OrderLine({ visit, planned, nameOf, item }: OrderProps & { readonly item: PlannedItem }) {
  const { lang } = visit;
  const w = inLang(committeeWords, lang);
  const dossier = planned.toPlace.find((one) => one.slug === item.slug);
  const title = dossier?.title[lang] ?? item.slug;
  const names = (people: readonly string[]) => people.map(nameOf).join(', ');
  const short = item.mayTakePart < item.required;
  return (
    <li class="agenda-item">
      <span class="agenda-number">{item.position}</span>
      <p class="agenda-title">
        <a href={visit.href(`/candidatures/${item.slug}`)}>{title}</a>
      </p>
      <p class="agenda-meta">
        {item.keptOut.length === 0
          ? w.nobodyOut
          : `${w.out}${lang === 'fr' ? ' : ' : ': '}${names(item.keptOut)}.`}
        {item.position > 1 && item.leaving.length > 0 && <> {w.leaving(names(item.leaving))}.</>}
        {item.returning.length > 0 && <> {w.returning(names(item.returning))}.</>}
      </p>
      <p class="agenda-meta">
        {w.takePart}
        {lang === 'fr' ? ' : ' : ': '}
        {w.ofRequired(item.mayTakePart, item.required)}.
      </p>
      {short && (
        <span class="badge" data-tone="error">
          {committeeRefusals.QUORUM_OUT_OF_REACH[lang]}
        </span>
      )}
    </li>
  );
}
