import { inLang, type Lang, languages } from '#kit/base/i18n.ts';
import { type Result, refuse } from '#kit/base/result.ts';
import { isRoleOffered } from '#kit/context/areas.ts';
import { eachMandate, mayWithAny, type Role, roleNames, roles } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type ActPage, type ActScreens, actScreens, type Sent } from '#kit/forms/act-screens.tsx';
import type { FormRefusal } from '#kit/forms/faults.ts';
import { MissingMail } from '#kit/forms/mail-note.tsx';
import { toOne } from '#kit/forms/mailed.ts';
import { fieldsOf, type Question } from '#kit/forms/questions.tsx';
import { Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { withMandate } from '#kit/http/with-mandate.ts';
import { roleWithOrganisation } from '#kit/ui/organisation-name.ts';
import { mayInvite } from '../core/demo.queries.ts';
import { peopleWords } from '../core/messages.ts';
import { listOrganisations, type Organisation } from '../core/organisations.queries.ts';
import { keptRoles, listsMandatesOf, mayKeepMandate, peoplePermissions } from '../core/permissions.ts';
import { roleTitle } from '../core/roles.messages.ts';
import { firstRoles, roleFits } from '../core/roles.rules.ts';
import { MailNotice } from '../outbox/mail-notice.component.tsx';
import { copiedLinkWords } from './copied-link.messages.ts';
import { type Granted, grantMandates } from './mandates.actions.ts';
import { mandateRefusals, mandateWords } from './messages.ts';
import { organisationChoices } from './organisations.component.ts';
import { type Position, readGrants } from './rules.ts';

const boxesPerRoleMax = 3;

/** Members and presidents come with their seats, on the council's own pages. */
const seated: readonly Role[] = ['council_member', 'council_president'];

export function positionField({ organisationId, role }: Position): string {
  return `mandate-${organisationId}-${role}`;
}

/** One box per usual mandate. Where many organisations have a role, only the viewer's own get a box. */
export function positionBoxes(
  { ctx, lang, viewer }: Visit,
  organisations: readonly Organisation[],
): Question {
  const w = inLang(mandateWords, lang);
  const isOwn = ({ id }: Organisation): boolean => viewer.mandates.some((one) => one.organisationId === id);
  const questions = roles
    .filter((role) => !seated.includes(role) && isRoleOffered(ctx, role))
    .flatMap((role) => {
      const fitting = organisations.filter((one) => roleFits(role, one.kind));
      const usual = fitting.filter((one) => firstRoles[one.kind] === role && one.kind !== 'agency');
      const offered = usual.length > 0 ? usual : fitting;
      return (offered.length > boxesPerRoleMax ? offered.filter(isOwn) : offered).map(
        (one): Question => ({
          kind: 'tick',
          name: positionField({ organisationId: one.id, role }),
          label: roleWithOrganisation(roleTitle(role, lang), one.name),
        }),
      );
    });
  return { kind: 'group', name: 'positions', label: w.positions, hint: w.positionsHint, questions };
}

/** What this viewer may choose among. */
interface Choices {
  readonly organisations: readonly Organisation[];
  readonly roles: readonly Role[];
}

/** /mandats/nouveau: gives one person one or several mandates. */
export const grantForm: ActScreens = actScreens({
  load: choicesOf,
  page: grantPage,
  mails: ({ site }) => (site.mail === 'none' ? null : toOne),
  act: submitGrants,
  next: ([first]) => `/mandats/${first?.id}`,
  refusals: mandateRefusals,
});

async function submitGrants(
  visit: Visit,
  choices: Choices,
  { form, once }: Sent,
): Promise<Result<Granted[], FormRefusal<keyof typeof mandateRefusals | 'ALREADY_DONE'>>> {
  const kinds = new Map(choices.organisations.map((one) => [one.id, one.kind]));
  const asked = form.text('organisation');
  if (asked !== '' && !kinds.has(asked)) throw new Stop('NOT_FOUND');
  const ticked = choices.organisations
    .flatMap(({ id, kind }) =>
      choices.roles.filter((role) => roleFits(role, kind)).map((role) => ({ organisationId: id, role })),
    )
    .filter((position) => form.text(positionField(position)) !== '');
  const read = readGrants((field) => form.text(field), { kinds, roles: choices.roles }, ticked);
  if (!read.ok) {
    const isBlank = ticked.length === 0 && asked === '' && form.text('role') === '';
    const [box] =
      isBlank && hasBoxes(visit, choices)
        ? fieldsOf([positionBoxes(visit, choices.organisations)], visit.lang)
        : [];
    if (!box) return read;
    const sentence = mandateWords.noneTicked[visit.lang];
    return refuse(
      ...read.refusals
        .filter(({ field }) => field !== 'organisation')
        .map((one) =>
          one.field === 'role' ? { code: one.code, field: box.name, sentence, isOfGroup: true } : one,
        ),
    );
  }
  if (!(await mayInvite(visit, form.text('email').toLowerCase())))
    return refuse({ field: 'email', code: 'DEMO_ADDRESS_ONLY' });
  const mailLang = languages.find((one) => one === form.text('mailLang'));
  if (!mailLang && form.text('mailLang') !== '')
    return refuse({ field: 'mailLang', code: 'LANGUAGE_UNKNOWN' });
  const grants = read.value;
  const { ctx, viewer } = withMandate(visit, (one) =>
    grants.every((grant) => mayKeepMandate(one, grant.role, grant.organisationId)),
  );
  const notice = {
    lang: visit.lang,
    publicUrl: visit.site.publicUrl,
    siteName: visit.site.identity.name,
    mailLang,
  };
  const granted = await grantMandates(ctx, viewer, { grants, once }, notice);
  if (granted.ok) return granted;
  if (ticked.length > 0 && granted.refusals.every((one) => typeof one === 'string'))
    return refuse({ field: 'email', code: 'ONE_ALREADY_HELD' });
  return refuse(
    ...granted.refusals.map((one) => (typeof one === 'string' ? { field: 'role', code: one } : one)),
  );
}

async function choicesOf({ ctx, viewer }: Visit): Promise<Choices> {
  return {
    organisations: (await listOrganisations(ctx)).filter((one) => listsMandatesOf(viewer, one.id)),
    roles: [...new Set(eachMandate(viewer).flatMap(keptRoles))],
  };
}

function hasBoxes({ viewer }: Visit, { organisations }: Choices): boolean {
  return organisations.length > 1 && mayWithAny(viewer, peoplePermissions, 'mandate.keep');
}

/** A lead comes here for a colleague. Outside writers are usually invited from the dossier. */
function usualRole({ roles: offered }: Choices): Role | undefined {
  const others = offered.filter((role) => role !== 'territory_writer');
  return others.length === 1 ? others[0] : undefined;
}

function grantPage(visit: Visit, choices: Choices): ActPage {
  const { lang } = visit;
  const w = inLang(mandateWords, lang);
  const lists: Question[] = [
    {
      kind: 'picker',
      name: 'organisation',
      label: w.organisation,
      choices: organisationChoices(choices.organisations, lang),
    },
    {
      kind: 'choice',
      name: 'role',
      label: w.role,
      choices: choices.roles
        .filter((role) => isRoleOffered(visit.ctx, role))
        .map((role) => ({ value: role, label: roleNames[role][lang] })),
    },
  ];
  const positions: Question[] = hasBoxes(visit, choices)
    ? [
        positionBoxes(visit, choices.organisations),
        { kind: 'group', name: 'unlisted', label: w.unlisted, folded: true, questions: lists },
      ]
    : lists;
  return {
    title: w.invite,
    button: w.grant,
    lead: visit.site.mail === 'smtp' ? `${w.grantLead} ${w.grantMail}` : w.grantLead,
    crumbs: [{ path: '/mandats', label: w.title }],
    before:
      visit.site.mail === 'none' ? (
        <MissingMail visit={visit} advice={copiedLinkWords.offer[lang]} />
      ) : (
        <MailNotice visit={visit} />
      ),
    values: { starts: civilDay(visit.ctx.now()), role: usualRole(choices) },
    questions: [
      { kind: 'email', name: 'email', label: w.email },
      { kind: 'text', name: 'name', label: w.name, hint: w.nameHint },
      ...positions,
      rareOptions(lang),
    ],
  };
}

function rareOptions(lang: Lang): Question {
  const w = inLang(mandateWords, lang);
  return {
    kind: 'group',
    name: 'options',
    label: w.rareOptions,
    folded: 'always',
    questions: [
      {
        kind: 'choice',
        name: 'mailLang',
        label: peopleWords.mailLang[lang],
        hint: w.mailLangHint,
        optional: true,
        choices: [
          { value: 'fr', label: peopleWords.french[lang] },
          { value: 'en', label: peopleWords.english[lang] },
        ],
      },
      { kind: 'day', name: 'starts', label: w.starts },
      { kind: 'day', name: 'ends', label: w.ends, hint: w.endsHint, optional: true },
    ],
  };
}
