import { inLang } from '#kit/base/i18n.ts';
import { SelectField, TextField } from '#kit/forms/fields.tsx';
import { untouched } from '#kit/http/form.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fold } from '#kit/ui/fold.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { expertiseNames } from '../../model/expertises.rules.ts';
import { proposalApproval } from './forms.page.ts';
import { assignmentWords } from './messages.ts';
import {
  type JuryToAssign,
  type Proposal,
  type ProposedPair,
  shortfallsOf,
  type Terms,
} from './propose.rules.ts';

interface Props {
  readonly visit: Visit;

  readonly jury: JuryToAssign;
  readonly terms: Terms;
  readonly proposal: Proposal;
  /** `proposalPrint` of what is shown: what is applied is what was read. */
  readonly print: string;
}

/** Who would examine what, why each, and what is missing; then the one button that writes it. */
export function ProposalSection({ visit, jury, terms, proposal, print }: Props) {
  const { lang } = visit;
  const w = inLang(assignmentWords, lang);
  if (!proposal.feasible)
    return <Notice kind="error" role="status" title={w.impossible} text={proposal.why[lang]} />;
  const titles = new Map(jury.dossiers.map((one) => [one.id, one.title[lang]]));
  const shortfalls = shortfallsOf(jury, terms);
  const told = new Set(proposal.pairs.filter((one) => one.standing !== 'kept').map((one) => one.expert));
  return (
    <section>
      <h2 id="proposal">{w.proposal}</h2>
      {shortfalls.length > 0 && (
        <Notice kind="warning" text={w.tooFewExperts}>
          <ul>
            {shortfalls.map(({ title, reviews, skills }) => (
              <li key={title[lang]}>
                {title[lang]}. {reviews < terms.reviews && w.fewerReviews(reviews, terms.reviews)}{' '}
                {skills.length > 0 && w.missingSkills(expertiseNames(skills, lang))}
              </li>
            ))}
          </ul>
        </Notice>
      )}
      {proposal.groups.length > 1 && (
        <Notice kind="warning" text={w.apart}>
          <ul>
            {proposal.groups.map((group) => (
              <li key={group.dossiers[0]}>{group.dossiers.map((one) => titles.get(one)).join(', ')}</li>
            ))}
          </ul>
        </Notice>
      )}
      <PairTable visit={visit} jury={jury} pairs={proposal.pairs} />
      {told.size > 0 ? (
        <proposalApproval.Form
          visit={visit}
          thing={{ ...termFields(terms), seen: print }}
          mails={{ to: told.size }}
        />
      ) : (
        shortfalls.length === 0 && <p>{w.allKept}</p>
      )}
    </section>
  );
}

/** The terms as the address and the forms carry them. */
export function termFields(terms: Terms): Record<string, string> {
  return {
    avis: String(terms.reviews),
    min: String(terms.min),
    max: String(terms.max),
    objectif: terms.objective === 'cost' ? 'cout' : 'equite',
    graine: String(terms.seed),
    ...(terms.everybody && { lecture: 'tous' }),
    ...(terms.partial && { partiel: 'oui' }),
  };
}

function PairTable({
  visit,
  jury,
  pairs,
}: {
  visit: Visit;
  jury: JuryToAssign;
  pairs: readonly ProposedPair[];
}) {
  const { lang } = visit;
  const w = inLang(assignmentWords, lang);
  const names = new Map(jury.experts.map((one) => [one.id, one.name]));
  const rows = jury.dossiers.flatMap((dossier) =>
    pairs
      .filter((one) => one.dossier === dossier.id)
      .map((pair) => ({ ...pair, title: dossier.title[lang] })),
  );
  return (
    <DataTable
      caption={w.proposal}
      hideCaption
      rows={rows}
      columns={[
        { head: w.dossier, cell: (one) => one.title },
        { head: w.expert, cell: (one) => names.get(one.expert) },
        { head: w.why, text: true, cell: (one) => one.why[lang] },
        {
          head: w.standing,
          cell: (one) => (
            <span class="badge" data-tone={one.standing === 'kept' ? 'success' : 'info'}>
              {w[one.standing]}
            </span>
          ),
        },
      ]}
    />
  );
}

interface TermsProps {
  readonly visit: Visit;
  readonly path: string;
  readonly terms: Terms;
  readonly proposal: Proposal;
  /** What the address gave. A load that Totem chose stays blank, so that it follows the other settings. */
  readonly typed: (name: string) => string;
}

/** The rules of the computing: a form that only reads, its answers in the address. */
export function AssignmentTerms({ visit, path, terms, proposal, typed }: TermsProps) {
  const w = inLang(assignmentWords, visit.lang);
  const fields = termFields(terms);
  const shared = { state: untouched, sentences: w };
  const counts = [
    ['avis', w.reviews],
    ['min', w.min],
    ['max', w.max],
  ] as const;
  return (
    <Fold title={<h2 id="terms">{w.terms}</h2>} open={!proposal.feasible || typed('avis') !== ''} compact>
      {proposal.feasible && (
        <p>
          {w.sum(proposal.cost, proposal.worst)} {proposal.proven ? w.proven : w.notProven}
        </p>
      )}
      <p class="muted">{w.costs}</p>
      <form class="form" method="get" action={visit.href(path)}>
        {terms.partial && <input type="hidden" name="partiel" value="oui" />}
        <SelectField
          {...shared}
          name="lecture"
          label={w.sharing}
          value={fields['lecture'] ?? ''}
          choices={[
            { value: '', label: w.spread },
            { value: 'tous', label: w.everybody },
          ]}
        />
        {counts.map(([name, label]) => (
          <TextField
            {...shared}
            key={name}
            name={name}
            label={label}
            hint={name === 'avis' ? undefined : w.loadHint(terms[name])}
            value={name === 'avis' || typed(name) !== '' ? (fields[name] ?? '') : ''}
            inputmode="numeric"
            width="short"
          />
        ))}
        <SelectField
          {...shared}
          name="objectif"
          label={w.objective}
          value={fields['objectif'] ?? ''}
          choices={[
            { value: 'equite', label: w.fair },
            { value: 'cout', label: w.cost },
          ]}
        />
        <TextField
          {...shared}
          name="graine"
          label={w.seed}
          hint={w.seedHint}
          value={fields['graine'] ?? ''}
          inputmode="numeric"
          width="short"
        />
        <div class="form-actions">
          <button class="button" data-kind="secondary" type="submit">
            {w.compute}
          </button>
        </div>
      </form>
    </Fold>
  );
}
