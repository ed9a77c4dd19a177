/** Opens homework, saved work or a scenario. Returns false if the file is none of these. `others` were chosen together with it. */
export async function openPlaygroundFile(file: File, others: readonly File[]): Promise<boolean> {
  if (await (await import('./homeworkFiles.ts')).gradeIfHomework([file, ...others], [])) return true;
  const { isWorkFile, loadWorkFile } = await import('../work/savedWork.ts');
  const { isScenarioFile, openScenarioFile } = await import('./scenarioFile.ts');
  if (await isWorkFile(file)) await loadWorkFile(file);
  else if (await isScenarioFile(file)) await openScenarioFile(file);
  else return false;
  return true;
}
