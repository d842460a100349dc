export const agreementWords = {
  documents: { fr: 'Documents', en: 'Documents' },
  document: { fr: 'Document', en: 'Document' },
  download: { fr: 'Télécharger', en: 'Download' },
  replaced: { fr: 'Version remplacée', en: 'Replaced version' },
  refusalWithdrawn: { fr: 'Refus retiré', en: 'Refusal withdrawn' },
  amendedBy: { fr: 'Modifiée par l’avenant n° {text}', en: 'Changed by amendment no. {text}' },
  includes: { fr: 'Intègre l’avenant n° {text}', en: 'Includes amendment no. {text}' },
  fewerFiles: { fr: 'Il manque peut-être un document signé', en: 'A signed document may be missing' },
  fewerFilesText: {
    fr: 'Le bénéficiaire a envoyé moins de fichiers qu’il n’y a de documents à signer. Un fichier peut contenir plusieurs documents. Vérifiez que chacun de ces documents est présent et signé :',
    en: 'The beneficiary sent fewer files than there are documents to sign. One file may contain several documents. Check that each of these is included and signed:',
  },
  noDocument: {
    fr: 'Aucun document n’a été créé pour cette décision.',
    en: 'No documents were created for this decision.',
  },
  copy: { fr: 'Exemplaire {text}, envoyé le {day}', en: 'Copy {text}, sent on {day}' },
  copyHint: {
    fr: 'PDF, PNG ou JPEG ; 20 fichiers de 20 Mo au plus.',
    en: 'PDF, PNG or JPEG. Up to 20 files of up to 20 MB each.',
  },
  copyExpected: {
    fr: 'Elle est attendue avant le premier versement. Si elle n’est pas encore signée, vous pourrez l’envoyer depuis votre dossier.',
    en: 'It is needed before the first payment. If it is not signed yet, you can send it later from your application’s page.',
  },
  outcome: { fr: 'Décision', en: 'Decision' },
  accepted: { fr: 'Accepter la convention', en: 'Accept the agreement' },
  rejected: { fr: 'Refuser et demander un nouvel exemplaire', en: 'Reject it and ask for a new copy' },
  rejectionReason: { fr: 'Motif du refus', en: 'Reason for rejection' },
  reasonHint: {
    fr: 'Ce motif est destiné au bénéficiaire.',
    en: 'This reason is meant for the beneficiary.',
  },
  template: { fr: 'Modèle de lettre', en: 'Letter template' },
  signatory: { fr: 'Nom et qualité du signataire', en: 'Signatory’s name and job title' },
  refusalSignatoryHint: {
    fr: 'Par défaut, le représentant du financeur s’il est connu, sinon vous.',
    en: 'By default, the funder’s representative if one is known, otherwise you.',
  },
  signatoryHint: {
    fr: 'Seulement si ce n’est pas le représentant du financeur.',
    en: 'Only if this is not the funder’s representative.',
  },
  clauses: { fr: 'Clauses particulières de la convention', en: 'Special clauses of the agreement' },
  inKind: { fr: 'Aides en nature et leur valeur', en: 'Contributions in kind and their value' },
  inKindHint: {
    fr: 'La décision d’attribution doit indiquer leur valeur (loi 2000-321, art. 9-1).',
    en: 'The award decision must state the value of these contributions (law 2000-321, art. 9-1).',
  },
  passingOn: { fr: 'Reversement autorisé à des tiers', en: 'Passing the money on to others' },
  passingOnFundsHint: {
    fr: 'Indiquez à qui et à quelles conditions. Si ce champ est vide, la convention n’en parle pas.',
    en: 'Say to whom and on what terms. If you leave this blank, the agreement does not mention it.',
  },
  passingOnHint: {
    fr: 'Indiquez à qui et à quelles conditions. Si ce champ est vide, une convention de subvention l’interdit (CGCT, art. L1611-4).',
    en: 'Say to whom and on what terms. If you leave this blank, a grant agreement forbids it (CGCT, art. L1611-4).',
  },
  keptShare: {
    fr: 'Part de la subvention non dépensée qu’un organisme à but non lucratif peut conserver',
    en: 'Share of the unspent grant that a non-profit may keep',
  },
  keptShareHint: {
    fr: 'En pourcentage. Si ce champ est vide, tout est à rembourser (loi 2000-321, art. 10).',
    en: 'As a percentage. If you leave this blank, all of it must be repaid (law 2000-321, art. 10).',
  },
  referenceHint: {
    fr: 'Pour une subvention d’une collectivité à une association, citez la délibération ou la décision prise par délégation.',
    en: 'For a local authority’s grant to an association, cite the council’s resolution or the delegated decision.',
  },
} as const;

export const copyStateNames = {
  waiting: { fr: 'À vérifier', en: 'To be checked' },
  accepted: { fr: 'Acceptée', en: 'Accepted' },
  rejected: { fr: 'Refusée', en: 'Rejected' },
} as const;

export const copyReviewNames = {
  accepted: { fr: 'Accepté le {day}', en: 'Accepted on {day}' },
  rejected: { fr: 'Refusé le {day}', en: 'Rejected on {day}' },
  reopened: { fr: 'Vérification annulée le {day}', en: 'Verification cancelled on {day}' },
} as const;
