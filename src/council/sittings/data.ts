import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const sittingsData: DataDeclaration = {
  purpose: 'council',
  download: { none: 'A council’s records, which have their own exports' },
  tables: {
    'council.item': {
      page: "(select '/conseil/seances/' || slug from council.sitting where id = sitting_id)",
      plain: 'subject matter_code state kind',
      text: 'title_fr title_en object rapporteur matter_name',
      people: { chair_seat_id: { kind: 'council', erase: 'keep', exported: 'count' } },
    },
    'council.item_transition': { plain: 'from_state event to_state' },
    'council.quorum_present': { people: { seat_id: { kind: 'council', erase: 'keep', exported: 'count' } } },
    'council.quorum_snapshot': { plain: 'reached' },
    'council.sitting': {
      page: "'/conseil/seances/' || slug",
      plain: 'slug standing state venue',
      text: 'title_fr title_en',
    },
    'council.sitting_transition': { plain: 'from_state event to_state' },
  },
};
