// Programs read these headings and values: add to them, and never reword one.
import type { ExportNames } from '#kit/fields/export-names.ts';

export const mandateExportNames = {
  nom: { fr: 'Personne', en: 'Person' },
  role: {
    fr: 'Rôle',
    en: 'Role',
    values: {
      territory_lead: { fr: 'responsable de l’équipe', en: 'territory team lead' },
      territory_editor: { fr: 'membre de l’équipe', en: 'territory team member' },
      council_secretariat: { fr: 'secrétariat de l’assemblée', en: 'council clerk' },
      council_president: { fr: 'président de l’assemblée', en: 'council president' },
      council_member: { fr: 'membre de l’assemblée', en: 'council member' },
      programme_office: { fr: 'Mission du programme', en: 'programme office' },
      expert: { fr: 'expert', en: 'expert' },
      deciding_authority: { fr: 'autorité qui décide', en: 'deciding authority' },
      operator: { fr: 'opérateur', en: 'operator' },
      fund_manager: { fr: 'gestionnaire de fonds', en: 'fund manager' },
      auditor: { fr: 'auditeur', en: 'auditor' },
      beneficiary: { fr: 'porteur de projet', en: 'applicant' },
      administrator: { fr: 'administrateur du site', en: 'site administrator' },
      company_manager: { fr: 'responsable de l’entreprise', en: 'company manager' },
      company_member: { fr: 'membre de l’entreprise', en: 'company member' },
      territory_writer: { fr: 'rédacteur du dossier', en: 'application writer' },
    },
  },
  organisation: { fr: 'Organisation', en: 'Organisation' },
  depuis: { fr: 'Depuis', en: 'Since' },
  fin: { fr: 'Fin', en: 'End' },
  etat: {
    fr: 'État',
    en: 'Status',
    values: {
      to_come: { fr: 'À venir', en: 'Upcoming' },
      in_force: { fr: 'En cours', en: 'Current' },
      ended: { fr: 'Terminé', en: 'Ended' },
    },
  },
  courriel: { fr: 'Adresse électronique', en: 'E-mail address' },
} as const satisfies ExportNames;
