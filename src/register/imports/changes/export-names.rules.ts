// Programs read these headings: add to them, and never reword one.
export const remarkHeadings = { fr: ['Ligne', 'Motif'], en: ['Line', 'Reason'] } as const;
