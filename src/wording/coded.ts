// A table with one text for each code of a union. The compiler checks that none is missing.

export type Texts<Union extends { readonly code: string }> = {
  readonly [Code in Union['code']]: (values: Extract<Union, { readonly code: Code }>) => string;
};

/** The function that looks a value's code up in such a table. */
export function byCode<Union extends { readonly code: string }>(texts: Texts<Union>): (values: Union) => string {
  return (values) => (texts[values.code as Union['code']] as (values: Union) => string)(values);
}
