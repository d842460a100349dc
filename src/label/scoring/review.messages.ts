/** What an expert reads and writes beside a dossier. */
export const reviewWords = {
  kicker: { fr: (session: string) => `Expertise, ${session}`, en: (session: string) => `Review, ${session}` },
  lead: {
    fr: 'Le dossier tel qu’il a été déposé, et la grille à côté. Chaque ligne s’enregistre toute seule ; rien ne compte avant que vous rendiez l’avis.',
    en: 'The file as it was deposited, and the grid beside it. Each line saves itself; nothing counts before you give the opinion.',
  },
  reads: {
    fr: (number: number, when: string) => `Vous lisez la version ${number}, déposée le ${when} et figée.`,
    en: (number: number, when: string) => `You are reading version ${number}, filed on ${when} and frozen.`,
  },
  noDeposit: {
    fr: 'Aucune version déposée de ce dossier n’est connue : dites à l’équipe du programme ce qui vous manque.',
    en: 'No filed version of this dossier is known: tell the programme’s team what you miss.',
  },
  complete: {
    fr: (done: number, all: number) =>
      `${done} ${done > 1 ? 'critères complets' : 'critère complet'} sur ${all}`,
    en: (done: number, all: number) => `${done} of ${all} criteria complete`,
  },
  looksAt: { fr: 'Ce qui est regardé', en: 'What is looked at' },
  onCriterion: {
    fr: (key: string) => `Votre avis sur ${key}`,
    en: (key: string) => `Your opinion on ${key}`,
  },
  score: {
    fr: (min: string, max: string) => `Note, de ${min} à ${max}`,
    en: (min: string, max: string) => `Score, from ${min} to ${max}`,
  },
  noScoreYet: { fr: 'Pas encore notée', en: 'Not scored yet' },
  noOpinion: { fr: 'Je ne me prononce pas', en: 'I do not pronounce' },
  noOpinionShort: { fr: 'ne se prononce pas', en: 'does not pronounce' },
  outOf: {
    fr: (score: string, max: string) => `${score} sur ${max}`,
    en: (score: string, max: string) => `${score} out of ${max}`,
  },
  reason: { fr: 'Pourquoi', en: 'Why' },
  whoReads: {
    fr: 'Si le candidat demande pourquoi, il lira vos raisons sur chaque critère, sans savoir qui les a écrites.',
    en: 'Should the candidate ask why, they will read your reasons on each criterion, without knowing who wrote them.',
  },
  whole: { fr: 'Votre avis d’ensemble', en: 'Your opinion on the whole' },
  wholeLabel: { fr: 'Ce que vous diriez au comité', en: 'What you would tell the committee' },
  give: { fr: 'Rendre l’avis', en: 'Give the opinion' },
  giveMeans: {
    fr: 'Rendu, l’avis est définitif : seule l’équipe du programme peut le rouvrir, avec une raison.',
    en: 'Once given, the opinion is final: only the programme’s team can open it again, with a reason.',
  },
  save: { fr: 'Enregistrer', en: 'Save' },
  savingNow: { fr: 'Enregistrement…', en: 'Saving…' },
  savedAt: { fr: 'Enregistré à', en: 'Saved at' },
  savedOn: { fr: (when: string) => `Enregistré le ${when}`, en: (when: string) => `Saved on ${when}` },
  notSaved: { fr: 'Rien d’enregistré pour l’instant', en: 'Nothing saved yet' },
  unsaved: { fr: 'Pas encore enregistré', en: 'Not saved yet' },
  saveFailed: {
    fr: 'Non enregistré : connexion perdue. Gardez cette page ouverte, un nouvel essai suit.',
    en: 'Not saved: connection lost. Keep this page open, another try follows.',
  },
  conflictNow: {
    fr: 'Une autre fenêtre a enregistré cette ligne. Cliquez sur « Enregistrer » pour voir les deux textes : rien n’est perdu.',
    en: 'Another window saved this line. Press “Save” to see both texts: nothing is lost.',
  },
  refusedNow: {
    fr: 'Non enregistré : cliquez sur « Enregistrer » pour voir pourquoi.',
    en: 'Not saved: press “Save” to see why.',
  },
  conflict: {
    fr: (when: string) => `Une autre de vos fenêtres a enregistré cette ligne le ${when} :`,
    en: (when: string) => `Another of your windows saved this line on ${when}:`,
  },
  conflictChoice: {
    fr: 'Votre texte est ci-dessus, pas encore enregistré. Reprenez-en ce qu’il faut, puis enregistrez : il remplacera l’autre, qui reste dans l’historique.',
    en: 'Your text is above, not saved yet. Take what is needed from both, then save: it replaces the other, which stays in the history.',
  },
  takeTheirs: { fr: 'Garder l’autre', en: 'Keep the other one' },
  given: { fr: 'Avis rendu', en: 'Opinion given' },
  givenOn: {
    fr: (when: string) => `Rendu le ${when}. Il compte, et ne change plus.`,
    en: (when: string) => `Given on ${when}. It counts, and no longer changes.`,
  },
  reopened: { fr: 'Votre avis est rouvert', en: 'Your opinion is open again' },
  reopenedWhy: {
    fr: (when: string, why: string) =>
      `Le ${when}, l’équipe du programme l’a rouvert : « ${why} » Complétez-le, puis rendez-le de nouveau.`,
    en: (when: string, why: string) =>
      `On ${when}, the programme’s team opened it again: “${why}” Complete it, then give it again.`,
  },
  closed: {
    fr: 'Le comité n’attend plus d’avis sur ce dossier',
    en: 'The committee no longer awaits opinions on this dossier',
  },
  lost: {
    fr: 'Ce que vous veniez d’écrire n’est pas enregistré',
    en: 'What you had just written is not saved',
  },
  lostHint: {
    fr: 'Gardez-le si vous y tenez, et demandez à l’équipe du programme de rouvrir l’avis.',
    en: 'Keep it if it matters, and ask the programme’s team to open the opinion again.',
  },
  letter: { fr: 'Lettre de soutien', en: 'Letter of support' },
  OUT_OF_SCALE: {
    fr: (key: string) => `${key} : choisissez une note de l’échelle`,
    en: (key: string) => `${key}: choose a score of the scale`,
  },
  REASON_TOO_LONG: {
    fr: (key: string) => `${key} : 4 000 caractères au plus`,
    en: (key: string) => `${key}: 4,000 characters at most`,
  },
  SCORE_MISSING: {
    fr: (key: string) => `${key} : donnez une note, ou dites que vous ne vous prononcez pas`,
    en: (key: string) => `${key}: give a score, or say that you do not pronounce`,
  },
  REASON_MISSING: { fr: (key: string) => `${key} : dites pourquoi`, en: (key: string) => `${key}: say why` },
  ALREADY_GIVEN: {
    fr: 'Cet avis est déjà rendu : il ne change plus.',
    en: 'This opinion is already given: it no longer changes.',
  },
  COMMITTEE_OVER: {
    fr: 'Le comité n’attend plus d’avis sur ce dossier.',
    en: 'The committee no longer awaits opinions on this dossier.',
  },
  CHANGED_SINCE: {
    fr: 'Une autre de vos fenêtres vient de changer cet avis. Le voici à jour : relisez-le, puis rendez-le.',
    en: 'Another of your windows has just changed this opinion. Here it is up to date: read it again, then give it.',
  },
  STALE: {
    fr: (key: string) => `${key} : une autre de vos fenêtres a changé cette ligne, les deux textes sont là`,
    en: (key: string) => `${key}: another of your windows changed this line, both texts are here`,
  },
} as const;
