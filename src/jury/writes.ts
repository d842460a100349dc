export { updateAssignments } from './panels/writes.ts';
export { saveReviewLines } from './reviews/writes.ts';
