export const founderWords = {
  noCompany: { fr: 'Mon entreprise n’est pas encore créée', en: 'My company does not exist yet' },
  noCompanyHint: {
    fr: 'Donnez le nom du projet comme raison sociale. Le SIRET vous sera demandé avant l’attribution de l’aide.',
    en: 'Give the project’s name as the legal name. You will be asked for the SIRET before the award is made.',
  },
  giveSiret: { fr: 'Donner le SIRET', en: 'Give the SIRET' },
  giveSiretLead: {
    fr: 'L’aide ne peut être attribuée, et sa convention émise, qu’à une entreprise immatriculée. Le reste de votre demande ne change pas.',
    en: 'The award can be made, and its agreement issued, only to a registered company. The rest of your application stays as it is.',
  },
  notOwed: { fr: 'Cette demande n’attend pas de SIRET.', en: 'This application is not waiting for a SIRET.' },
  unknownAid: {
    fr: 'L’entreprise n’est pas encore créée. Les aides déjà reçues, de minimis comprises, restent inconnues jusqu’à ce que le demandeur donne son SIRET. Vous pouvez examiner la demande, mais pas encore attribuer l’aide.',
    en: 'The company does not exist yet. The aid already received, de minimis included, is unknown until the applicant gives a SIRET. You can examine the application, but cannot make the award yet.',
  },
} as const;
