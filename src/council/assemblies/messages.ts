import { counted, de } from '#kit/base/grammar.ts';
/** What the page of the assembly says. */
export const assemblyWords = {
  council: { fr: 'Le conseil', en: 'The council' },
  lead: {
    fr: (name: string) => `Composition, règles de vote et délibérations de l’assemblée ${de(name)}.`,
    en: (name: string) => `${name}: council members, voting rules and resolutions.`,
  },
  assemblies: { fr: 'Les assemblées', en: 'Assemblies' },
  allAssemblies: { fr: 'Toutes les assemblées', en: 'All assemblies' },
  seatCount: {
    fr: (count: number) => `${count} siège${count > 1 ? 's' : ''}`,
    en: (count: number) => counted(count, 'en', 'seat'),
  },
  sittings: { fr: 'Les séances', en: 'Meetings' },
  sittingsHint: {
    fr: 'Suivre en direct une séance réelle ou d’essai.',
    en: 'Follow a real or test meeting live.',
  },
  deliberations: { fr: 'Les délibérations', en: 'Resolutions' },
  deliberationsHint: {
    fr: 'Les décisions du conseil et le résultat des votes.',
    en: 'The council’s decisions and vote results.',
  },
  members: { fr: 'Membres', en: 'Members' },
  membersUnit: { fr: 'membres', en: 'members' },
  quorum: { fr: 'Quorum', en: 'Quorum' },
  quorumUnit: { fr: 'présents au moins', en: 'members must be present' },
  siret: { fr: 'SIRET', en: 'SIRET' },
  siretWhy: {
    fr: 'Il est obligatoire pour publier les données ouvertes.',
    en: 'It is required to publish open data.',
  },
  enterSiret: { fr: 'Saisir le SIRET', en: 'Enter the SIRET' },
  groups: { fr: 'Les groupes, selon chaque source', en: 'The groups, according to each source' },
  groupsOne: { fr: 'Les groupes, selon la source', en: 'The groups, according to the source' },
  groupsNone: {
    fr: 'Aucune source sur les groupes n’est enregistrée.',
    en: 'No source about the groups has been recorded.',
  },
  asOf: { fr: (day: string) => `Au ${day}`, en: (day: string) => `As of ${day}` },
  noDate: { fr: 'Date non connue', en: 'Date not known' },
  groupCount: {
    fr: (count: number) => counted(count, 'fr', 'groupe'),
    en: (count: number) => counted(count, 'en', 'group'),
  },
  discrepancy: { fr: 'Attention :', en: 'Warning:' },
  discrepancyTitle: {
    fr: 'les deux sources n’indiquent pas les mêmes groupes',
    en: 'the two sources list different groups',
  },
  discrepancyText: {
    fr: (fewer: number, more: number, omitted: string) =>
      `L’une cite ${counted(fewer, 'fr', 'groupe')}, l’autre ${more}. La première omet ${omitted}. Les deux sont affichées. Les sources ne confirment pas la correspondance entre les noms des groupes.`,
    en: (fewer: number, more: number, omitted: string) =>
      `One lists ${counted(fewer, 'en', 'group')}, the other ${more}. The first leaves out ${omitted}. Both are shown. The matches between group names are not confirmed by the sources.`,
  },
  omitted: {
    fr: (name: string, seats: number, day: string) => `${name} (${counted(seats, 'fr', 'siège')} au ${day})`,
    en: (name: string, seats: number, day: string) => `${name} (${counted(seats, 'en', 'seat')} on ${day})`,
  },
  group: { fr: 'Groupe', en: 'Group' },
  leaning: { fr: 'Tendance, selon la source', en: 'Political leaning, according to the source' },
  seats: { fr: 'Sièges', en: 'Seats' },
  seatsAsOf: { fr: (day: string) => `Sièges au ${day}`, en: (day: string) => `Seats on ${day}` },
  takenToBe: { fr: 'Groupe correspondant', en: 'Matching group' },
  total: { fr: 'Total', en: 'Total' },
  unknown: { fr: 'non connu', en: 'not known' },
  source: { fr: 'Source', en: 'Source' },
  empty: { fr: 'Aucune assemblée n’est enregistrée', en: 'No assembly yet' },
  emptyHint: {
    fr: 'Le secrétariat de l’assemblée peut la créer depuis son espace.',
    en: 'The assembly’s secretariat can create it from their workspace.',
  },
} as const;

/** The council's tools and tasks in « Mon espace ». */
export const workspaceWords = {
  sittings: { fr: 'Toutes les séances', en: 'All meetings' },
  enterMembers: { fr: 'Saisir les membres de l’assemblée', en: 'Enter the members of the assembly' },
  namePresident: {
    fr: 'Désigner le président de l’assemblée',
    en: 'Record who is president of the assembly',
  },
  convene: { fr: 'Compléter et convoquer', en: 'Complete and send the notice' },
  hold: { fr: 'Tenir la séance', en: 'Hold the meeting' },
  chair: { fr: 'Présider la séance', en: 'Chair the meeting' },
  reply: { fr: 'Répondre à la convocation', en: 'Reply to the meeting notice' },
  attend: { fr: 'Participer à la séance', en: 'Attend' },
  draft: { fr: 'Rédiger le procès-verbal', en: 'Write the minutes' },
  settled: { fr: 'Faire approuver le procès-verbal', en: 'Have the minutes approved' },
  adopted: { fr: 'Faire signer le procès-verbal', en: 'Have the minutes signed' },
  list_to_communes: {
    fr: 'Envoyer aux communes la liste des délibérations',
    en: 'Send the list of resolutions to the communes',
  },
  minutes_to_communes: {
    fr: 'Envoyer le procès-verbal aux communes',
    en: 'Send the minutes to the communes',
  },
  publish: {
    fr: 'Publier et transmettre la délibération',
    en: 'Publish the resolution and send it to the préfecture',
  },
} as const;
