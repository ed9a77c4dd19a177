// Lets the compiler check a copy that is made field by field. By itself, it notices only a missing field that is required.

type OptionalField<T> = { [Field in keyof T]-?: object extends Pick<T, Field> ? Field : never }[keyof T];

/** `T`, as long as `Handled` names all its optional fields. Otherwise no copy fits, and the error names the field that is left out. */
export type CopyOf<T, Handled extends OptionalField<T> = never> = [OptionalField<T>] extends [Handled]
  ? T
  : { readonly forgotten: Exclude<OptionalField<T>, Handled> };
