import { counted, de } from '#kit/base/grammar.ts';

/** What the pages of matching say of the online register: what is sent, what was answered, why not. */
export const onlineWords = {
  title: { fr: 'Répertoire en ligne', en: 'Online register' },
  ask: { fr: 'Interroger le répertoire en ligne', en: 'Search the online register' },
  off: {
    fr: 'La recherche en ligne est désactivée. Un administrateur peut l’activer avec cette variable :',
    en: 'Online search is turned off. An administrator can turn it on with this variable:',
  },
  offSetting: { fr: 'TOTEM_RECHERCHE_ENTREPRISES=on', en: 'TOTEM_RECHERCHE_ENTREPRISES=on' },
  why: {
    fr: (host: string) =>
      `Si l’unité n’est pas dans le répertoire importé, cherchez-la avec l’API Recherche d’entreprises. Quand vous cliquerez sur le bouton, les données suivantes seront envoyées uniquement à ${host} :`,
    en: (host: string) =>
      `If the organisation is not in the imported data, search for it using the French government’s company search (Recherche d’entreprises API). When you press the button, the following data is sent to ${host} only:`,
  },
  sentName: {
    fr: 'Nom, et ses variantes (sans forme juridique, en un mot ou en plusieurs, en initiales)',
    en: 'Name and its variants (without the legal form, as one word or several, as initials)',
  },
  sentHost: { fr: 'Nom du site web', en: 'Website name' },
  ofHost: { fr: (host: string) => de(host), en: (host: string) => `from ${host}` },
  sentDepartment: { fr: 'Département', en: 'Département' },
  notSent: { fr: 'rien n’est envoyé', en: 'nothing is sent' },
  wait: {
    fr: 'La recherche prend quelques secondes (huit requêtes au plus). Les résultats sont conservés un jour.',
    en: 'The search takes a few seconds (up to eight requests). Results are kept for one day.',
  },
  source: {
    fr: (when: string) => `API Recherche d’entreprises, consultée le ${when}`,
    en: (when: string) => `Recherche d’entreprises API, accessed on ${when}`,
  },
  sourceTerm: { fr: 'Source', en: 'Source' },
  here: { fr: 'Répertoire importé', en: 'Imported SIRENE data' },
  scores: {
    fr: 'Les scores en ligne ne sont pas comparables à ceux du répertoire importé.',
    en: 'Online scores cannot be compared with scores from the imported data.',
  },
  found: {
    fr: (count: number, key: string) =>
      count === 1
        ? `Une autre unité a été trouvée : voir le candidat n° ${key}.`
        : `${count} autres unités ont été trouvées : voir les candidats à partir du n° ${key}.`,
    en: (count: number, key: string) =>
      count === 1
        ? `One more legal unit was found: see candidate no. ${key}.`
        : `${count} more legal units were found: see the candidates starting at no. ${key}.`,
  },
  /** Where nobody else is proposed. */
  foundAlone: {
    fr: (count: number) => (count === 1 ? 'Une unité proposée.' : `${count} unités proposées.`),
    en: (count: number) => (count === 1 ? 'One suggested match.' : `${count} suggested matches.`),
  },
  none: {
    fr: 'Aucune unité proposée.',
    en: 'No suggested matches.',
  },
  noneMore: {
    fr: 'Le répertoire en ligne n’a donné aucun autre résultat.',
    en: 'The online register found no other matches.',
  },
  alsoHere: {
    fr: (count: number) =>
      `La recherche en ligne confirme aussi ${counted(count, 'fr', 'candidat')} du répertoire importé.`,
    en: (count: number) =>
      `The online search also confirms ${counted(count, 'en', 'candidate')} from the imported data.`,
  },
  masked: {
    fr: (count: number) =>
      count === 1
        ? 'Une unité à diffusion partielle n’est pas montrée.'
        : `${count} unités à diffusion partielle ne sont pas montrées.`,
    en: (count: number) =>
      `${counted(count, 'en', 'legal unit')} with restricted data ${count === 1 ? 'is' : 'are'} not shown.`,
  },
  incomplete: {
    fr: (answered: number, questions: number) =>
      `Recherche incomplète : ${counted(answered, 'fr', 'réponse')} sur ${questions}. Relancez la recherche pour obtenir les réponses manquantes.`,
    en: (answered: number, questions: number) =>
      `Incomplete search: ${answered} of ${questions} requests answered. Search again to get the missing results.`,
  },
  kept: {
    fr: 'Ces résultats sont conservés un jour. Vous pourrez ensuite relancer la recherche.',
    en: 'These results are kept for one day. After that, you can search again.',
  },
  heard: { fr: 'Recherche en ligne terminée', en: 'Online search finished' },
  seeThem: { fr: 'Voir les candidats', en: 'See the candidates' },
  partly: {
    fr: 'Les résultats déjà reçus sont affichés ci-dessous.',
    en: 'The results already received are shown below.',
  },
  seconds: {
    fr: (count: number) => counted(count, 'fr', 'seconde'),
    en: (count: number) => counted(count, 'en', 'second'),
  },
  minutes: { fr: (count: number) => `${count} minutes`, en: (count: number) => `${count} minutes` },

  OFFLINE: {
    fr: 'La recherche en ligne est désactivée.',
    en: 'Online search is turned off.',
  },
  BUSY: {
    fr: (wait: string) => `Le répertoire en ligne reçoit trop de demandes. Réessayez dans ${wait}.`,
    en: (wait: string) => `The online register is receiving too many requests. Try again in ${wait}.`,
  },
  UNREACHABLE: {
    fr: 'Le répertoire en ligne n’a pas répondu après trois essais. Réessayez plus tard.',
    en: 'The online register did not answer after three attempts. Try again later.',
  },
  NOT_UNDERSTOOD: {
    fr: 'La réponse du répertoire en ligne est illisible. Elle n’a pas été enregistrée.',
    en: 'The online register’s answer could not be read. It was not saved.',
  },
  TOO_SHORT: {
    fr: 'Le nom doit avoir au moins trois lettres. Rien n’a été envoyé.',
    en: 'The name must have at least three letters. Nothing was sent.',
  },
  TOO_FAR: {
    fr: 'Le répertoire en ligne est limité à 10 000 résultats.',
    en: 'The online register is limited to 10,000 results.',
  },
  DECIDED_MEANWHILE: {
    fr: 'Quelqu’un a déjà vérifié le SIREN de cette organisation. Rien n’a été envoyé.',
    en: 'Someone has already reviewed this organisation’s SIREN. Nothing was sent.',
  },
} as const;
