import type { Lang, Said } from '#kit/base/i18n.ts';
import { type Role, roleNames } from '#kit/context/viewer.ts';

/** A role's name standing alone, as a heading. */
export function roleTitle(role: Role, lang: Lang): string {
  const name = roleNames[role][lang];
  return name.charAt(0).toUpperCase() + name.slice(1);
}

/** What a person who holds this role can do, in one sentence. */
export const roleDeeds: Readonly<Record<Role, Said>> = {
  territory_lead: {
    fr: 'Dirige l’équipe du territoire : invite ses membres, tient l’annuaire et le site, agit en son nom.',
    en: 'Leads the territory’s team: invites its members, keeps the directory and the site, and acts in its name.',
  },
  territory_editor: {
    fr: 'Tient l’annuaire et le site avec l’équipe. Ne peut ni inviter, ni déposer un dossier au nom du territoire.',
    en: 'Keeps the directory and the site with the team. Cannot invite people or submit anything in the territory’s name.',
  },
  territory_writer: {
    fr: 'Rédige et commente les dossiers de candidature du territoire. N’a accès ni aux contacts, ni aux autres outils de l’équipe.',
    en: 'Writes and comments on the territory’s applications. Has no access to the team’s contacts or other tools.',
  },
  council_secretariat: {
    fr: 'Prépare les séances, note les présences et les pouvoirs, tient le registre des délibérations.',
    en: 'Prepares meetings, records attendance and proxies, and publishes resolutions.',
  },
  council_president: {
    fr: 'Préside la séance : donne la parole, ouvre et clôt le scrutin, proclame le résultat.',
    en: 'Chairs the meeting: calls speakers, opens and closes votes, and announces results.',
  },
  council_member: {
    fr: 'Siège, demande la parole, donne ou reçoit un pouvoir, vote.',
    en: 'Attends meetings, asks to speak, gives or holds a proxy, and votes.',
  },
  programme_office: {
    fr: 'Pilote le programme : ouvre les appels, instruit les candidatures, réunit le comité.',
    en: 'Runs the programme: opens calls, reviews applications and convenes the committee.',
  },
  expert: {
    fr: 'Lit les dossiers qui lui sont confiés, déclare ses intérêts, rend un avis motivé.',
    en: 'Reads the assigned applications, declares conflicts of interest and writes reviews.',
  },
  deciding_authority: {
    fr: 'Accorde ou refuse le label par une décision motivée, au vu de l’instruction et des avis.',
    en: 'Awards or refuses the label, with reasons, based on the review and the experts’ opinions.',
  },
  operator: {
    fr: 'Gère les fonds pour l’État : conventions, versements, bilans consolidés.',
    en: 'Manages the funds for the State: agreements, payments and consolidated reports.',
  },
  fund_manager: {
    fr: 'Gère un fonds : instruit les demandes et suit les engagements.',
    en: 'Manages a fund: reviews applications and tracks commitments.',
  },
  auditor: {
    fr: 'Consulte tous les comptes, les dossiers et leurs justificatifs, en lecture seule.',
    en: 'Has read-only access to all accounts, applications and supporting documents.',
  },
  beneficiary: {
    fr: 'Demande un financement, l’accepte et en rend compte.',
    en: 'Applies for funding, accepts it and reports on it.',
  },
  administrator: {
    fr: 'Gère les utilisateurs et leurs rôles. Ce rôle ne donne pas accès aux dossiers des équipes.',
    en: 'Manages users and their roles. This role gives no access to the teams’ files.',
  },
  company_manager: {
    fr: 'Suit les démarches de son entreprise, ajoute ses collègues et choisit qui reçoit les courriels.',
    en: 'Follows the company’s dealings, adds colleagues and chooses who gets the mail.',
  },
  company_member: {
    fr: 'Suit les démarches de son entreprise, répond aux enquêtes et aux appels.',
    en: 'Follows the company’s dealings, answers surveys and applies to calls.',
  },
};

/** Roles gathered as they are shown to somebody who chooses one. */
export const roleGroups: readonly {
  readonly title: Said;
  /** What these mandates cannot do yet, said before somebody tries. */
  readonly note?: Said;
  readonly roles: readonly Role[];
}[] = [
  {
    title: { fr: 'Le territoire', en: 'The territory' },
    roles: ['territory_lead', 'territory_editor', 'territory_writer'],
  },
  { title: { fr: 'Une entreprise', en: 'A company' }, roles: ['company_manager', 'company_member'] },
  {
    title: { fr: 'Le conseil', en: 'The council' },
    roles: ['council_secretariat', 'council_president', 'council_member'],
  },
  {
    title: { fr: 'Le programme', en: 'The programme' },
    roles: ['programme_office', 'expert', 'deciding_authority'],
  },
  {
    title: { fr: 'Les financements', en: 'Funding' },
    note: {
      fr: 'Un paiement nécessite deux personnes : le gestionnaire le prépare, l’opérateur l’approuve.',
      en: 'A payment takes two people: the manager prepares it, the operator approves it.',
    },
    roles: ['beneficiary', 'fund_manager', 'operator', 'auditor'],
  },
  { title: { fr: 'Le site', en: 'The site' }, roles: ['administrator'] },
];
