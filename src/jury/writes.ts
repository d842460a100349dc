export { updateAssignments } from './panels/writes.ts';
export { addAssignments, closeAssignments, recordConflicts } from './reviews/pairs.writes.ts';
export { saveReviewLines } from './reviews/writes.ts';
